#include <optional>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/check_children.h"
#include "sales/booking/decide.h"
#include "sales/booking/own_order.h"
#include "sales/booking/ticket_terms.h"
#include "sales/booking/wanted_tickets.h"

namespace chepiao {
namespace {

struct refund_plan {
  std::uint32_t order = 0;    // slot
  std::uint64_t tickets = 0;  // bit by bit
  quote_view cost;
};

// By the rules of the day of its sale, whatever today's are.
result<minor_units> fee_of(
    book const& b, sale const& s, order_row const& o, std::size_t index, instant now) {
  if (now < fee_free_until(b, o, index)) {
    return minor_units{};
  }
  auto const terms = terms_of(s.rules.schedule, b, o, index);
  if (auto const* const rules = rules_of(s.rules, b.ticket(o, index))) {
    return refund_fee(*rules, terms, now);
  }
  if (terms.departs <= now) return refuse(refusal_code::not_refundable);
  return minor_units{};
}

// Nothing, as long as the departure is not closed.
result<minor_units> fee_if_waived(book const& b, ticket_row const& t) {
  if (!b.departure(t).stock) return refuse(refusal_code::not_refundable);
  return minor_units{};
}

result<refund_plan> plan(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto const slot =
      TRY(asked.waived ? any_order(b, asked.order) : own_order(b, asked.order, asked.account));
  auto const& o = b.order(slot);
  if (o.status == order_status::refunded || o.status == order_status::changed) {
    return refuse(refusal_code::already_refunded);
  }
  if (o.status != order_status::ticketed) return refuse(refusal_code::not_refundable);
  auto const mask = TRY(wanted_tickets(b, slot, asked.tickets, asked.quoted, now));
  if (!asked.waived && (mask & b.checked_in(slot)) != 0) {
    return refuse(refusal_code::already_checked_in);
  }

  auto cost = quote_view{.order = o.id, .money = b.money(o), .lines = {}, .tickets = {}};
  cost.asked_at = now;
  auto refused = std::optional<refusal>{};
  visit_tickets(mask, [&](std::uint8_t index) {
    auto const& t = b.ticket(o, index);
    auto fee = asked.waived ? fee_if_waived(b, t) : fee_of(b, s, o, index, now);
    if (!fee) {
      refused = refused ? std::move(refused) : std::move(fee).error();
      return;
    }
    cost.lines.push_back({.tickets = std::uint64_t{1} << index, .price = t.price(), .fee = *fee});
    cost.fee += *fee;
    cost.to_return += t.price() - *fee;
  });
  if (refused) return std::unexpected{*std::move(refused)};
  // Staff decide for themselves: a waiver may be compensation for a journey that was made.
  if (!asked.waived) {
    TRY(check_children_left(b, s.rules.limits, {.order = slot, .tickets = mask}));
  }
  TRY(check_quoted(asked.quoted, cost));
  return refund_plan{.order = slot, .tickets = mask, .cost = std::move(cost)};
}

}  // namespace

result<quote_view> quote(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  return TRY(plan(b, s, asked, now)).cost;
}

result<outcome> decide(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto const planned = TRY(plan(b, s, asked, now));
  auto happened = tickets_refunded{.order = asked.order,
                                   .tickets = {},
                                   .amount = planned.cost.to_return,
                                   .fee = planned.cost.fee};
  if (asked.waived) {
    happened.cause = refund_cause::waived;
    happened.staff = asked.waived->staff;
    happened.reason = asked.waived->reason;
  }
  visit_tickets(planned.tickets, [&](std::uint8_t index) { happened.tickets.push_back(index); });
  auto const after = b.refunded(planned.order) | planned.tickets;
  return outcome{.events = {std::move(happened)},
                 .answer = recorded_result{.order = asked.order,
                                           .status = b.status_without(planned.order, after),
                                           .refunded = after}};
}

}  // namespace chepiao
