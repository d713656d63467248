#include "test/emulators/stripe_emulator.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <limits>
#include <ranges>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao::emulators {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;

constexpr auto kSessions = std::string_view{"/v1/checkout/sessions"};
constexpr auto kKeysLive = std::chrono::hours{24};

std::int64_t unix_seconds(instant t) {
  return std::chrono::duration_cast<seconds>(t.time_since_epoch()).count();
}

outbound::answer said(int status, json::object const& what) {
  return {.status = status, .headers = {}, .body = json::serialize(what)};
}

outbound::answer mistake(int status, char const* code, char const* type = "invalid_request_error") {
  return said(status, {{"error", json::object{{"type", type}, {"code", code}, {"message", "no"}}}});
}

std::string at_or_empty(std::map<std::string, std::string> const& from, std::string const& key) {
  auto const found = from.find(key);
  return found == from.end() ? "" : found->second;
}

// https://docs.stripe.com/currencies: every amount is a multiple of this.
std::int64_t amount_step(currency money) {
  if (money.text() == "ISK" || money.text() == "UGX") return 100;
  return std::string_view{"BHD JOD KWD OMR TND"}.contains(money.text()) ? 10 : 1;
}

std::span<std::byte const> octets(std::string_view text) {
  return std::as_bytes(std::span{text.data(), text.size()});
}

}  // namespace

std::span<seconds const> stripe_emulator::schedule() const {
  // https://docs.stripe.com/webhooks#automatic-retries says: for up to three days, with exponential
  // back-off. Stripe does not publish the steps; these fit.
  static constexpr auto kTimes = std::array<seconds, 12>{
      5min, 10min, 20min, 40min, 80min, 160min, 320min, 640min, 12h, 12h, 12h, 12h};
  return kTimes;
}

outbound::answer stripe_emulator::handle(outbound::call const& call) {
  if (!call.url.starts_with(account_.address) ||
      header_of(call, "authorization") != "Bearer " + account_.secret_key) {
    return mistake(401, "api_key_invalid");
  }
  auto const target = call.url.substr(account_.address.size());
  auto const question = std::min(target.find('?'), target.size());
  auto const path = target.substr(0, question);
  if (call.method == "GET") {
    return get(path,
               fields_of(std::string_view{target}.substr(std::min(question + 1, target.size()))));
  }
  auto const key = header_of(call, "idempotency-key");
  if (auto const at = keys_.find(key); !key.empty() && at != keys_.end()) {
    if (now() < at->second.at + kKeysLive) {
      if (at->second.request != path + call.body) return mistake(400, "", "idempotency_error");
      auto replay = at->second.said;
      replay.headers.emplace_back("idempotent-replayed", "true");
      return replay;
    }
    keys_.erase(at);
  }
  auto const is_broken = server_errors > 0;
  server_errors -= is_broken ? 1 : 0;
  auto out = is_broken ? mistake(500, "", "api_error") : post(path, fields_of(call.body));
  // https://docs.stripe.com/error-low-level: failures are stored too, unless validation failed.
  if (!key.empty() && !out.body.contains("parameter_invalid")) {
    keys_[key] = {.request = path + call.body, .said = out, .at = now()};
  }
  return out;
}

outbound::answer stripe_emulator::post(std::string const& path, fields const& what) {
  if (path == kSessions) return make_session(what);
  if (path == "/v1/refunds") return make_refund(what);
  auto* const found = session(path);
  if (found == nullptr || !path.ends_with("/expire")) return mistake(404, "resource_missing");
  if (found->is != trade::state::open || debits_.contains(found->number)) {
    return mistake(400, "checkout_session_not_open");
  }
  found->is = trade::state::closed;
  return said(200, session_text(*found));
}

outbound::answer stripe_emulator::get(std::string const& path, fields const& what) {
  if (path == "/v1/payment_intents/search") return search(at_or_empty(what, "query"));
  if (path == "/v1/charges" || path == "/v1/refunds" || path == "/v1/disputes") {
    return list(path.substr(4), what);
  }
  if (path == kSessions) {
    auto data = json::array{};
    for (auto const& [number, each] : trades()) {
      data.push_back(session_text(each));
    }
    return said(200, {{"object", "list"}, {"data", data}, {"has_more", false}});
  }
  auto* const found = session(path);
  return found == nullptr ? mistake(404, "resource_missing") : said(200, session_text(*found));
}

outbound::answer stripe_emulator::make_session(fields const& what) {
  auto const until = instant{seconds{std::atoll(at_or_empty(what, "expires_at").c_str())}};
  if (until < now() + 30min || until > now() + 24h) {
    return mistake(400, "parameter_invalid");
  }
  if (auto const email = at_or_empty(what, "customer_email"); email.contains("..")) {
    return said(400, {{"error", json::object{{"type", "invalid_request_error"},
                                             {"code", "email_invalid"},
                                             {"message", "Invalid email address: " + email}}}});
  }
  last_session = what;
  auto const money = at_or_empty(what, "line_items[0][price_data][currency]");
  auto fresh = trade{.number = at_or_empty(what, "client_reference_id"),
                     .reference = new_number("pi_", 24),
                     .subject = at_or_empty(what, "line_items[0][price_data][product_data][name]"),
                     .amount = minor_units{std::atoll(
                         at_or_empty(what, "line_items[0][price_data][unit_amount]").c_str())},
                     .money = {},
                     .until = until,
                     .notices = account_.webhook};
  for (auto i = std::size_t{0}; i < 3; ++i) {
    fresh.money.code[i] = static_cast<char>(money.at(i) - 32);
  }
  if (count(fresh.amount) % amount_step(fresh.money) != 0) return mistake(400, "parameter_invalid");
  // Without a list, Checkout offers every method that is enabled in the dashboard.
  if (!what.contains("payment_method_types[0]")) {
    offers_debits_.insert(fresh.number);
  }
  by_intent_[fresh.reference] = fresh.number;
  return said(200, session_text(add(std::move(fresh))));
}

trade* stripe_emulator::session(std::string const& path) {
  auto const start = std::string{kSessions} + "/cs_";
  return path.starts_with(start) ? find(path.substr(start.size(), 32)) : nullptr;
}

trade* stripe_emulator::intent(std::string const& id) {
  auto const at = by_intent_.find(id);
  return at == by_intent_.end() ? nullptr : find(at->second);
}

json::object stripe_emulator::session_text(trade const& of) const {
  auto const is_paid = of.is == trade::state::paid;
  auto money = std::string{of.money.text()};
  std::ranges::transform(money, money.begin(), [](char c) { return static_cast<char>(c + 32); });
  return {{"id", "cs_" + of.number},
          {"object", "checkout.session"},
          {"livemode", is_live},
          {"amount_total", count(of.amount)},
          {"currency", money},
          {"client_reference_id", of.number},
          {"payment_intent", is_paid ? json::value(of.reference) : json::value(nullptr)},
          {"payment_status", is_paid ? "paid" : "unpaid"},
          {"status", is_paid || debits_.contains(of.number) ? "complete"
                     : of.is == trade::state::open          ? "open"
                                                            : "expired"},
          {"url", account_.pages + of.number}};
}

json::object stripe_emulator::intent_text(trade const& of) const {
  auto const about = session_text(of);
  return {{"id", of.reference},
          {"object", "payment_intent"},
          {"description", of.subject},
          {"livemode", is_live},
          {"amount", count(of.amount)},
          {"amount_received", count(of.amount)},
          {"currency", about.at("currency")},
          {"metadata", json::object{{"payment", of.number}}},
          {"status", "succeeded"}};
}

outbound::answer stripe_emulator::search(std::string const& query) {
  auto const start = std::string{"metadata['payment']:'"};
  auto const* const found =
      query.starts_with(start) ? find(query.substr(start.size(), 32)) : nullptr;
  auto data = json::array{};
  if (found != nullptr && found->is == trade::state::paid) {
    data.push_back(intent_text(*found));
  } else if (found != nullptr && debits_.contains(found->number)) {
    auto unpaid = intent_text(*found);
    unpaid["status"] = debits_.at(found->number);
    unpaid["amount_received"] = 0;
    data.push_back(std::move(unpaid));
  }
  return said(200, {{"object", "search_result"}, {"data", data}, {"has_more", false}});
}

json::object stripe_emulator::withdrawal_text(withdrawal const& one) const {
  auto const& of = trades().at(one.number);
  auto const is_dispute = one.id.starts_with("dp_");
  auto out = json::object{{"id", one.id},
                          {"object", is_dispute ? "dispute" : "refund"},
                          {"amount", count(one.amount)},
                          {"created", unix_seconds(one.created)},
                          {"currency", session_text(of).at("currency")},
                          {"metadata", json::object{}},
                          {"payment_intent", of.reference},
                          {"status", one.status}};
  if (!one.payout.empty()) {
    out["metadata"] = json::object{{"payout", one.payout}};
  }
  if (is_dispute) {
    out["reason"] = "fraudulent";
  } else if (one.status == "failed") {
    out["failure_reason"] = "expired_or_canceled_card";
  } else {
    out["status"] = of.refunds.at(one.id).done_at <= now() ? "succeeded" : "pending";
    if (out["status"] == "pending") {
      out["pending_reason"] = is_short_of_funds ? "insufficient_funds" : "processing";
    }
  }
  return out;
}

// Stripe knows no number of ours: whoever asks again without the key is paid again.
stripe_emulator::withdrawal* stripe_emulator::add_refund(trade& of,
                                                         minor_units amount,
                                                         std::string payout) {
  auto const id = new_number("re_", 24);
  auto const* const dispute = dispute_of(of.number);
  if ((dispute != nullptr && dispute->status != "won") ||
      give_back(of, id, amount, id) == nullptr) {
    return nullptr;
  }
  refunds_.push_back({.id = id,
                      .number = of.number,
                      .amount = amount,
                      .created = now(),
                      .payout = std::move(payout)});
  return withdrawals_of_[of.number].emplace_back(&refunds_.back());
}

stripe_emulator::withdrawal* stripe_emulator::dispute_of(std::string const& number) {
  auto const& all = withdrawals_of_[number];
  auto const found =
      std::ranges::find_if(all, [](auto* one) { return one->id.starts_with("dp_"); });
  return found == all.end() ? nullptr : *found;
}

outbound::answer stripe_emulator::make_refund(fields const& what) {
  auto* const found = intent(at_or_empty(what, "payment_intent"));
  if (found == nullptr) return mistake(404, "resource_missing");
  auto const amount = minor_units{std::atoll(at_or_empty(what, "amount").c_str())};
  if (count(amount) % amount_step(found->money) != 0) return mistake(400, "parameter_invalid");
  if (auto const* const made = add_refund(*found, amount, at_or_empty(what, "metadata[payout]"))) {
    return said(200, withdrawal_text(*made));
  }
  return mistake(400,
                 dispute_of(found->number) == nullptr ? "balance_insufficient" : "charge_disputed");
}

bool stripe_emulator::start_debit(std::string const& number) {
  return offers_debits_.contains(number) && debits_.emplace(number, "processing").second;
}

bool stripe_emulator::refund_in_dashboard(std::string const& number, minor_units amount) {
  auto* const of = find(number);
  auto const* const made = of == nullptr ? nullptr : add_refund(*of, amount, "");
  if (made != nullptr) {
    announce("refund.created", *made);
  }
  return made != nullptr;
}

bool stripe_emulator::fail_refund(std::string const& number) {
  for (auto* const one : withdrawals_of_[number] | std::views::reverse) {
    if (one->status.empty()) {
      one->status = "failed";
      find(number)->refunds.erase(one->id);
      announce("refund.failed", *one);
      return true;
    }
  }
  return false;
}

bool stripe_emulator::open_dispute(std::string const& number) {
  auto const amount = kept(number);
  if (amount <= minor_units{} || dispute_of(number) != nullptr) {
    return false;
  }
  auto const id = new_number("dp_", 24);
  disputes_.push_back(
      {.id = id, .number = number, .amount = amount, .created = now(), .status = "needs_response"});
  withdrawals_of_[number].push_back(&disputes_.back());
  find(number)->refunds[id] = {.amount = amount, .reference = id, .done_at = now()};
  announce("charge.dispute.created", disputes_.back());
  return true;
}

bool stripe_emulator::close_dispute(std::string const& number, bool is_won) {
  auto* const dispute = dispute_of(number);
  if (dispute == nullptr || dispute->status != "needs_response") {
    return false;
  }
  dispute->status = is_won ? "won" : "lost";
  if (is_won) {
    find(number)->refunds.erase(dispute->id);
  }
  announce("charge.dispute.closed", *dispute);
  return true;
}

// Sent once: one that the merchant does not take stands for a webhook that is lost for good.
void stripe_emulator::announce(char const* type, withdrawal const& about) {
  auto const body =
      json::serialize(json::object{{"id", new_number("evt_", 24)},
                                   {"object", "event"},
                                   {"created", unix_seconds(now())},
                                   {"type", type},
                                   {"data", json::object{{"object", withdrawal_text(about)}}}});
  last_webhook = event(body, account_.webhook_secret, now());
  if (happens(webhooks_lost)) {
    return;
  }
  auto const wait = happens(spoil.notices_late)
                        ? milliseconds{draw(static_cast<std::uint64_t>(spoil.late_max.count()))}
                        : milliseconds{200};
  around_.time.after(wait, [this, body] {
    ++notices_sent;
    around_.merchant.send(event(body, account_.webhook_secret, now()), [](auto const&) {});
  });
}

// Newest first. Ids grow with time, so a page continues below the last id of the one before.
outbound::answer stripe_emulator::list(std::string const& what, fields const& filter) {
  auto const number_at = [&](std::string const& key, std::int64_t otherwise) {
    return filter.contains(key) ? std::stoll(filter.at(key)) : otherwise;
  };
  auto const from = number_at("created[gte]", 0);
  auto const to = number_at("created[lt]", std::numeric_limits<std::int64_t>::max());
  auto const limit = static_cast<std::size_t>(number_at("limit", 10));
  auto const after = at_or_empty(filter, "starting_after");
  auto data = json::array{};
  auto const wants = [&](std::string const& id, instant created) {
    return data.size() <= limit && unix_seconds(created) >= from && unix_seconds(created) < to &&
           (after.empty() || std::string_view{id}.substr(3) < std::string_view{after}.substr(3));
  };
  auto const offer = [&](withdrawal const& one) {
    if (one.id.starts_with("dp_") != (what == "disputes") || !wants(one.id, one.created)) return;
    auto row = withdrawal_text(one);
    if (at_or_empty(filter, "expand[]") == "data.payment_intent") {
      row["payment_intent"] = intent_text(trades().at(one.number));
    }
    data.push_back(std::move(row));
  };
  if (what == "charges") {
    for (auto const& [id, number] : by_intent_ | std::views::reverse) {
      auto const& each = trades().at(number);
      if (each.reference == id && each.is == trade::state::paid && wants(id, each.paid_at)) {
        auto charge = intent_text(each);
        charge["id"] = "ch_" + id.substr(3);
        charge["payment_intent"] = id;
        data.push_back(std::move(charge));
      }
    }
  } else if (!filter.contains("payment_intent")) {
    for (auto const& one : (what == "disputes" ? disputes_ : refunds_) | std::views::reverse) {
      if (data.size() > limit || unix_seconds(one.created) < from) break;
      offer(one);
    }
  } else if (auto const* const found = intent(filter.at("payment_intent"))) {
    for (auto const* const one : withdrawals_of_[found->number] | std::views::reverse) {
      offer(*one);
    }
  }
  auto const has_more = data.size() > limit;
  data.resize(std::min(data.size(), limit));
  return said(200, {{"object", "list"}, {"data", data}, {"has_more", has_more}});
}

std::string stripe_emulator::open_page(std::string_view url) {
  auto* const found = url.starts_with(account_.pages)
                          ? find(std::string{url.substr(account_.pages.size())})
                          : nullptr;
  return found == nullptr || found->is != trade::state::open ? "" : found->number;
}

std::string stripe_emulator::event_of(trade const& of) const {
  return json::serialize(json::object{{"id", "evt_" + of.reference.substr(3)},
                                      {"object", "event"},
                                      {"type", "payment_intent.succeeded"},
                                      {"data", json::object{{"object", intent_text(of)}}}});
}

outbound::call stripe_emulator::event(std::string body,
                                      std::string const& secret,
                                      instant at) const {
  auto const time = std::to_string(unix_seconds(at));
  auto const mac = to_hex(hmac_sha256(octets(secret), octets(time + "." + body)));
  return {.method = "POST",
          .url = account_.webhook,
          .headers = {{"content-type", "application/json"},
                      {"stripe-signature", "t=" + time + ",v1=" + mac + ",v0=00"}},
          .body = std::move(body)};
}

outbound::call stripe_emulator::notice_of(trade const& of) {
  return event(event_of(of), account_.webhook_secret, now());
}

std::vector<outbound::call> stripe_emulator::forgeries_of(trade const& of) {
  auto const body = event_of(of);
  auto const& secret = account_.webhook_secret;
  auto altered = event(body, secret, now());
  altered.body.replace(altered.body.find("amount_received\":") + 17, 1, "9");
  auto fresher = event(body, secret, now() - 10min);
  fresher.headers[1].second.replace(2, 10, std::to_string(unix_seconds(now())));
  auto bare = event(body, secret, now());
  bare.headers.pop_back();
  return {event(body, "whsec_of_another_merchant", now()),
          event(body, secret, now() - 6min),
          event(body, secret, now() + 6min),
          std::move(altered),
          std::move(fresher),
          std::move(bare)};
}

}  // namespace chepiao::emulators
