#include "test/emulators/stripe_emulator.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>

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
      return at->second.request == path + call.body ? at->second.said
                                                    : mistake(400, "", "idempotency_error");
    }
    keys_.erase(at);
  }
  auto out = post(path, fields_of(call.body));
  // What is refused before anything was done is not kept.
  if (!key.empty() && out.status != 400) {
    keys_[key] = {.request = path + call.body, .said = out, .at = now()};
  }
  return out;
}

outbound::answer stripe_emulator::post(std::string const& path, fields const& what) {
  if (path == kSessions) return make_session(what);
  if (path == "/v1/refunds") return make_refund(what);
  auto* const found = session(path);
  if (found == nullptr || !path.ends_with("/expire")) return mistake(404, "resource_missing");
  if (found->is != trade::state::open) return mistake(400, "checkout_session_not_open");
  found->is = trade::state::closed;
  return said(200, session_text(*found));
}

outbound::answer stripe_emulator::get(std::string const& path, fields const& what) {
  if (path == "/v1/payment_intents/search") return search(at_or_empty(what, "query"));
  if (path == "/v1/charges" || path == "/v1/refunds") return list(path.substr(4), what);
  auto* const found = session(path);
  return found == nullptr ? mistake(404, "resource_missing") : said(200, session_text(*found));
}

outbound::answer stripe_emulator::make_session(fields const& what) {
  auto const until = instant{seconds{std::atoll(at_or_empty(what, "expires_at").c_str())}};
  if (until < now() + 30min || until > now() + 24h) {
    return mistake(400, "parameter_invalid");
  }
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
          {"amount_total", count(of.amount)},
          {"currency", money},
          {"client_reference_id", of.number},
          {"payment_intent", is_paid ? json::value(of.reference) : json::value(nullptr)},
          {"payment_status", is_paid ? "paid" : "unpaid"},
          {"status", is_paid                       ? "complete"
                     : of.is == trade::state::open ? "open"
                                                   : "expired"},
          {"url", account_.pages + of.number}};
}

json::object stripe_emulator::intent_text(trade const& of) const {
  auto const about = session_text(of);
  return {{"id", of.reference},
          {"object", "payment_intent"},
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
  }
  return said(200, {{"object", "search_result"}, {"data", data}, {"has_more", false}});
}

json::object stripe_emulator::refund_text(trade const& of,
                                          std::string const& name,
                                          refund const& back) const {
  return {{"id", back.reference},
          {"object", "refund"},
          {"amount", count(back.amount)},
          {"currency", session_text(of).at("currency")},
          {"metadata", json::object{{"payout", name}}},
          {"payment_intent", of.reference},
          {"status", back.done_at <= now() ? "succeeded" : "pending"}};
}

outbound::answer stripe_emulator::make_refund(fields const& what) {
  auto* const found = intent(at_or_empty(what, "payment_intent"));
  auto const name = at_or_empty(what, "metadata[payout]");
  if (found == nullptr) return mistake(404, "resource_missing");
  // Stripe knows no number of ours: whoever asks again without the key is paid again.
  auto const stored = found->refunds.contains(name) ? name + "+" + new_number("", 1) : name;
  auto const* const made =
      give_back(*found, stored, minor_units{std::atoll(at_or_empty(what, "amount").c_str())},
                new_number("re_", 24));
  return made == nullptr ? mistake(400, "balance_insufficient")
                         : said(200, refund_text(*found, name, *made));
}

outbound::answer stripe_emulator::list(std::string const& what, fields const& filter) {
  auto rows = std::vector<std::pair<instant, json::object>>{};
  auto const add = [&](trade const& each) {
    if (what == "charges" && each.is == trade::state::paid) {
      auto charge = intent_text(each);
      charge["id"] = "ch_" + each.reference.substr(3);
      charge["payment_intent"] = each.reference;
      rows.emplace_back(each.paid_at, std::move(charge));
    }
    for (auto const& [name, back] : each.refunds) {
      if (what == "refunds") {
        rows.emplace_back(back.done_at, refund_text(each, name.substr(0, name.find('+')), back));
      }
    }
  };
  if (auto const one = at_or_empty(filter, "payment_intent"); one.empty()) {
    for (auto const& [number, each] : trades()) {
      add(each);
    }
  } else if (auto const* const found = intent(one); found != nullptr) {
    add(*found);
  }
  auto const from = at_or_empty(filter, "created[gte]");
  auto const to = at_or_empty(filter, "created[lt]");
  auto const after = at_or_empty(filter, "starting_after");
  auto const limit = static_cast<std::size_t>(std::atoi(at_or_empty(filter, "limit").c_str()));
  auto data = json::array{};
  auto is_reached = after.empty();
  auto has_more = false;
  for (auto& [at, row] : rows) {
    if (!from.empty() && (unix_seconds(at) < std::atoll(from.c_str()) ||
                          unix_seconds(at) >= std::atoll(to.c_str()))) {
      continue;
    }
    if (!is_reached) {
      is_reached = row.at("id").as_string() == after;
    } else if (data.size() == limit) {
      has_more = true;
      break;
    } else {
      data.push_back(std::move(row));
    }
  }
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
