#include <optional>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/booking_orders.h"
#include "sales/booking/check_children.h"
#include "sales/booking/decide.h"
#include "sales/booking/journey_rights.h"
#include "sales/booking/lost_tickets.h"
#include "sales/booking/own_order.h"
#include "sales/booking/ticket_terms.h"
#include "sales/booking/wanted_tickets.h"

namespace chepiao {
namespace {

struct refund_plan {
  std::vector<tickets_refunded> refunds;  // one for each order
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

result<ticket_set> tickets_to_refund(book const& b,
                                     std::uint32_t slot,
                                     refund_tickets const& asked,
                                     instant now) {
  auto const is_of_order = asked.booking_tickets.empty();
  auto out = ticket_set{{asked.order}};
  if (!is_of_order) {
    out = TRY(tickets_of_booking(b, slot, asked.booking_tickets));
  }
  for (auto& part : out) {
    auto const own = b.slot_of(part.order);
    TRY(check_ticketed(b.order(own), refusal_code::not_refundable));
    auto const indices = is_of_order ? asked.tickets : ticket_indices(part.tickets);
    part.tickets = TRY(wanted_tickets(b, own, indices, asked.quoted, now));
    if (!asked.waived && (part.tickets & b.checked_in(own)) != 0) {
      return refuse(refusal_code::already_checked_in);
    }
  }
  return out;
}

void add_refunded_ticket(refund_plan& to, ticket_id id, minor_units price, minor_units fee) {
  if (to.refunds.empty() || to.refunds.back().order != id.order) {
    to.refunds.push_back({.order = id.order, .tickets = {}});
  }
  to.refunds.back().tickets.push_back(id.index);
  to.refunds.back().amount += price - fee;
  to.refunds.back().fee += fee;
  auto& line = to.cost.lines.emplace_back(quote_view::line{.price = price, .fee = fee});
  if (id.order == to.cost.order) {
    line.tickets = ticket_bit(id.index);
  } else {
    line.others.push_back({id.order, ticket_bit(id.index)});
  }
  to.cost.fee += fee;
  to.cost.to_return += price - fee;
}

result<refund_plan> plan(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto const slot =
      TRY(asked.waived ? any_order(b, asked.order) : own_order(b, asked.order, asked.account));
  auto const tickets = TRY(tickets_to_refund(b, slot, asked, now));
  auto const ids = ticket_ids_in(tickets);
  auto const may_share_a_right = std::ranges::any_of(ids, [&](ticket_id id) {
    return may_have_connections(b, b.slot_of(id.order)) ||
           now < fee_free_until(b, b.order(id.order), id.index);
  });
  auto const without_fee =
      may_share_a_right ? free_together(b, booking_plans(b, s, slot), tickets, now) : ticket_set{};
  auto out = refund_plan{};
  out.cost.order = tickets.front().order;
  out.cost.money = b.money(b.order(slot));
  out.cost.asked_at = now;
  for (auto const id : ids) {
    auto const fee = TRY(asked.waived || has_ticket(without_fee, id)
                             ? fee_if_waived(b, b.ticket(id))
                             : fee_of(b, s, b.order(id.order), id.index, now));
    add_refunded_ticket(out, id, b.ticket(id).price(), fee);
  }
  // Staff decide for themselves: a waiver may be compensation for a journey that was made.
  if (!asked.waived) {
    TRY(check_children_left(b, s.rules.limits, {tickets}));
  }
  TRY(check_quoted(asked.quoted, out.cost));
  return out;
}

}  // namespace

result<quote_view> quote(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  return TRY(plan(b, s, asked, now)).cost;
}

result<outcome> decide(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto planned = TRY(plan(b, s, asked, now));
  auto const first = b.slot_of(planned.cost.order);
  auto const after = b.refunded(first) | ticket_mask(planned.refunds.front().tickets);
  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = planned.cost.order,
                                               .status = b.status_without(first, after),
                                               .refunded = after}};
  for (auto& refund : planned.refunds) {
    if (asked.waived) {
      refund.cause = refund_cause::waived;
      refund.staff = asked.waived->staff;
      refund.reason = asked.waived->reason;
    }
    out.events.emplace_back(std::move(refund));
  }
  return out;
}

}  // namespace chepiao
