#include <algorithm>
#include <charconv>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/admin/finance_routes.h"
#include "server/admin/reversal_page.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/payment_names.h"

// Money that is due back to buyers, and what stands in its way.

namespace chepiao::api::admin {
namespace {

constexpr auto kReferenceMax = std::size_t{64};
constexpr auto kPage = std::size_t{100};  // payments, most of which owe nothing or one payout

struct payout_name {
  payment_id payment;
  std::uint16_t number = 0;
};

// "<payment>-<number>"
std::optional<payout_name> payout_named(std::string_view text) {
  constexpr auto kIdSize = std::size_t{32};
  auto const payment = parse_payment_id(text.substr(0, kIdSize));
  auto number = std::uint16_t{0};
  if (!payment || text.size() < kIdSize + 2 || text[kIdSize] != '-') {
    return std::nullopt;
  }
  auto const* const end = text.data() + text.size();
  auto const [stop, failed] = std::from_chars(text.data() + kIdSize + 1, end, number);
  if (failed != std::errc{} || stop != end || number == 0) {
    return std::nullopt;
  }
  return payout_name{.payment = *payment, .number = number};
}

void append_trouble(std::string& out, timetable const& schedule, payment::worry const* w) {
  if (w == nullptr) {
    out += "null";
    return;
  }
  out += "{\"since\":";
  append_time(out, w->since, schedule.operator_offset(w->since));
  out += ",\"next_try_at\":";
  append_time(out, w->next, schedule.operator_offset(w->next));
  out += ",\"tries\":";
  append_number(out, w->tries);
  out += ",\"said\":";
  append_quoted(out, w->said);
  out += '}';
}

void append_payout(std::string& out,
                   timetable const& schedule,
                   payout_view const& p,
                   std::vector<payment::worry> const& worries) {
  auto const trouble = std::ranges::find_if(worries, [&](payment::worry const& w) {
    return w.payment == p.payment && w.payout == p.number;
  });
  out += "{\"payout_id\":\"" + to_text(p.payment) + "-" + std::to_string(p.number);
  out += "\",\"order_id\":\"";
  append_text(out, p.order);
  out += "\",\"method\":\"";
  out += name_of(p.method);
  out += "\",\"total\":";
  append_money(out, p.amount, p.money);
  out += ",\"since\":";
  append_time(out, p.since, schedule.operator_offset(p.since));
  out += ",\"trouble\":";
  append_trouble(out, schedule, trouble == worries.end() ? nullptr : &*trouble);
  out += '}';
}

std::string payouts_text(list_payouts const& with,
                         money_under_way const& found,
                         std::int64_t reversals_cursor) {
  auto const worries = with.counter.worries();
  auto out = std::string{"{\"payouts\":["};
  for (auto const& each : found.due) {
    out += out.back() == '[' ? "" : ",";
    append_payout(out, with.schedule, each, worries);
  }
  out += "],\"next_cursor\":";
  out += found.next ? "\"" + to_text(*found.next) + "\"" : "null";
  out += ',';
  append_reversal_page(out, with.schedule, with.history.kept, reversals_cursor);
  out += '}';
  return out;
}

bool is_due(money_under_way const& found, payout_name const& name) {
  return std::ranges::any_of(found.due, [&](payout_view const& each) {
    return each.payment == name.payment && each.number == name.number;
  });
}

result<settle_payout> read_settlement(identity const& people, http::request const& request) {
  auto const staff = TRY(account_of(people, request));
  auto const name = payout_named(request.captures.at(0));
  if (!name) return refuse(refusal_code::unknown_payout);
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"reference"}));
  return settle_payout{.payment = name->payment,
                       .number = name->number,
                       .reference = std::string{TRY(fields.text("reference", kReferenceMax))},
                       .staff = staff};
}

}  // namespace

void list_payouts::operator()(http::request const& request, reply_to reply) const {
  auto const cursor = request.query_value("cursor");
  auto const from = cursor ? parse_payment_id(*cursor) : std::optional{payment_id{}};
  if (!from) {
    return reply->respond(refused({refusal_code::invalid_field, "cursor"}));
  }
  auto const reversals_cursor = read_reversals_cursor(request);
  if (!reversals_cursor) {
    return reply->respond(refused(reversals_cursor.error()));
  }
  sales.find_money(*from, kPage,
                   [with = *this, reversals_cursor = *reversals_cursor,
                    reply = std::move(reply)](result<money_under_way> found) mutable {
                     if (!found) {
                       return reply->respond(refused(found.error()));
                     }
                     respond_from(with.history.readers, urgency::money, std::move(reply),
                                  [with, reversals_cursor, found = *std::move(found)] {
                                    // A read model that lags must not hide the payouts.
                                    (void)with.history.catch_up();
                                    return private_json(
                                        200, payouts_text(with, found, reversals_cursor));
                                  });
                   });
}

void retry_payout::operator()(http::request const& request, reply_to reply) const {
  auto const name = payout_named(request.captures.at(0));
  if (!name) {
    return reply->respond(refused(refusal_code::unknown_payout));
  }
  sales.find_money(
      name->payment, 1,
      [with = *this, name = *name, reply = std::move(reply)](result<money_under_way> const& found) {
        if (!found) {
          return reply->respond(refused(found.error()));
        }
        if (!is_due(*found, name)) {
          return reply->respond(refused(refusal_code::unknown_payout));
        }
        with.counter.hurry(name.payment, name.number);
        reply->respond(no_content());
      });
}

void settle_by_hand::operator()(http::request const& request, reply_to reply) const {
  auto const asked = read_settlement(people, request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  sales.submit_operation(*asked, [reply = std::move(reply)](result<void> const& done) {
    reply->respond(done ? no_content() : refused(done.error()));
  });
}

}  // namespace chepiao::api::admin
