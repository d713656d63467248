#include <algorithm>
#include <charconv>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "retail/payment/refusals.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/payment_names.h"
#include "server/console/finance_routes.h"
#include "server/console/reversal_page.h"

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
                   std::vector<payment::worry> const& worries,
                   payment::payout_guard const* guard) {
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
  out += ",\"provider_state\":";
  if (brand_of(p.method)) {
    append_quoted(out, name_of(guard == nullptr ? payment::payout_state::unknown
                                                : guard->state_of({p.payment, p.number})));
  } else {
    out += "null";
  }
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
    append_payout(out, with.schedule, each, worries, with.counter.guard());
  }
  out += "],\"next_cursor\":";
  out += found.next ? "\"" + to_text(*found.next) + "\"" : "null";
  out += ',';
  append_reversal_page(out, with.schedule, with.history.kept, reversals_cursor);
  out += '}';
  return out;
}

payout_view const* find_due(money_under_way const& found, payout_name const& name) {
  auto const due = std::ranges::find_if(found.due, [&](payout_view const& each) {
    return each.payment == name.payment && each.number == name.number;
  });
  return due == found.due.end() ? nullptr : &*due;
}

struct manual_settlement {
  settle_payout command;
  bool is_checked = false;  // see payout_guard::begin_manual
};

result<manual_settlement> read_settlement(identity const& people, http::request const& request) {
  auto const staff = TRY(account_of(people, request));
  auto const name = payout_named(request.captures.at(0));
  if (!name) return refuse(refusal_code::unknown_payout);
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"reference", "checked_at_provider"}));
  return manual_settlement{
      .command = {.payment = name->payment,
                  .number = name->number,
                  .reference = std::string{TRY(fields.text("reference", kReferenceMax))},
                  .staff = staff},
      .is_checked = fields.has("checked_at_provider") && TRY(fields.flag("checked_at_provider"))};
}

// The guard to release after the settlement; null if no provider can pay meanwhile.
result<payment::payout_guard*> claim_payout(payment_counter const& counter,
                                            payout_view const& payout,
                                            manual_settlement const& asked) {
  if (payout.account == asked.command.staff) return refuse(refusal_code::own_order);
  if (!brand_of(payout.method)) {
    return nullptr;
  }
  auto* const guard = counter.guard();
  if (guard != nullptr) {
    TRY(guard->begin_manual({payout.payment, payout.number}, asked.is_checked));
  } else if (!asked.is_checked) {
    return refuse(refusal_code::refund_outcome_unknown);
  }
  return guard;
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
        if (find_due(*found, name) == nullptr) {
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
  sales.find_money(
      asked->command.payment, 1,
      [with = *this, asked = *asked,
       reply = std::move(reply)](result<money_under_way> const& found) mutable {
        if (!found) {
          return reply->respond(refused(found.error()));
        }
        auto const name = payout_name{asked.command.payment, asked.command.number};
        auto const* const due = find_due(*found, name);
        asked.command.is_repeat_only = due == nullptr;
        auto const guard = due == nullptr ? nullptr : claim_payout(with.counter, *due, asked);
        if (!guard) {
          return reply->respond(refused(guard.error()));
        }
        with.sales.submit_operation(asked.command, [guard = *guard, name, reply = std::move(reply)](
                                                       result<void> const& done) {
          if (guard != nullptr) {
            guard->end_manual({name.payment, name.number});
          }
          reply->respond(done ? no_content() : refused(done.error()));
        });
      });
}

}  // namespace chepiao::api::admin
