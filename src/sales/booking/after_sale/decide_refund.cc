#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/card_refund.h"
#include "sales/booking/after_sale/check_children.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/after_sale/waived_amount.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/disruptions/journey_rights.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/disruptions/returned_code.h"
#include "sales/booking/money/credit_rule.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/own_order.h"
#include "sales/booking/orders/sandbox_orders.h"
#include "sales/command/counter_refusals.h"

namespace chepiao {
namespace {

struct refund_plan {
  std::vector<tickets_refunded> refunds;  // one for each order
  std::vector<discount_returned> discounts;
  quote_view cost;
};

// By the rules of the day of its sale, whatever today's are.
result<minor_units> fee_of(
    book const& b, sale const& s, order_row const& o, std::size_t index, instant now) {
  if (now < fee_free_until(b, o, index)) {
    return minor_units{};
  }
  auto const terms = terms_of(s.rules.schedule, b, o, index);
  // Its fare keeps no money and no seat, so an infant can always be taken off a ride.
  auto const is_free_lap =
      b.ticket(o, index).place == ticket_place::lap && terms.price == minor_units{};
  if (is_free_lap && now < terms.departs) return minor_units{};
  if (auto const* const rules = rules_of(s.rules, b.ticket(o, index))) {
    return std::max(TRY(refund_fee(*rules, terms, now)), b.offer(b.ticket(o, index))->forfeit);
  }
  if (terms.departs <= now) return refuse(refusal_code::not_refundable);
  return minor_units{};
}

// Nothing, as long as the departure is not closed.
result<minor_units> fee_if_waived(book const& b, ticket_row const& t) {
  if (!b.departure(t).stock) return refuse(refusal_code::not_refundable);
  return minor_units{};
}

// The rest of each ticket's price, if staff give back only a part of them all.
result<std::vector<minor_units>> parts_kept(book const& b,
                                            std::span<ticket_id const> tickets,
                                            fee_waiver const& waiver) {
  auto out = std::vector<minor_units>{};
  auto paid = minor_units{};
  for (auto const id : tickets) {
    paid += out.emplace_back(b.ticket(id).price());
  }
  auto left = TRY(waived_amount(waiver, paid));
  for (auto& each : out) {
    auto const back = std::min(each, left);
    each = each - back;
    left = left - back;
  }
  return out;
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
    auto const is_used = [&](ticket_id id) { return used_from(b, id) <= now; };
    if (!asked.waived && std::ranges::any_of(ticket_ids_in({part}), is_used)) {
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

result<std::uint32_t> order_to_refund(book const& b, refund_tickets const& asked) {
  auto slot = asked.waived ? any_order(b, asked.order) : own_order(b, asked.order, asked.account);
  // It is about to leave the engine, and is refunded as one that has.
  if (slot && asked.waived && b.order(*slot).over) return refuse(refusal_code::unknown_order);
  if (slot && asked.as_credit && !allows_credit(b, *slot)) {
    return refuse(refusal_code::credit_not_available, "as_credit");
  }
  return slot;
}

bool is_card_refund(book const& b, std::uint32_t slot, refund_tickets const& asked) {
  return b.cards().find(slot) != nullptr && asked.tickets.empty() && asked.booking_tickets.empty();
}

result<refund_plan> plan(book const& b,
                         sale const& s,
                         std::uint32_t slot,
                         refund_tickets const& asked,
                         booking_prices& prices) {
  auto const now = prices.at().now;
  auto const tickets = TRY(tickets_to_refund(b, slot, asked, now));
  auto const ids = ticket_ids_in(tickets);
  auto const may_share_a_right = std::ranges::any_of(ids, [&](ticket_id id) {
    return may_have_connections(b, b.slot_of(id.order)) ||
           b.rights_of(b.order(id.order), id.index).is_lasting ||
           now < fee_free_until(b, b.order(id.order), id.index);
  });
  auto const without_fee =
      may_share_a_right ? free_together(b, prices.plans(), tickets, now) : ticket_set{};
  auto out = refund_plan{};
  out.cost.order = tickets.front().order;
  out.cost.money = b.money(b.order(slot));
  out.cost.asked_at = now;
  auto excused = ticket_set{};
  auto chosen = ticket_set{};
  auto fees = asked.waived ? TRY(parts_kept(b, ids, *asked.waived)) : std::vector<minor_units>{};
  auto chosen_refund = minor_units{};
  for (auto const id : ids) {
    auto const is_waived = asked.waived || has_ticket(without_fee, id);
    auto const is_excused = is_waived || now < fee_free_until(b, b.order(id.order), id.index);
    if (!asked.waived) {
      fees.push_back(TRY(is_waived ? fee_if_waived(b, b.ticket(id))
                                   : fee_of(b, s, b.order(id.order), id.index, now)));
    }
    add_to(is_excused ? excused : chosen, order_tickets{id.order, ticket_bit(id.index)});
    chosen_refund += is_excused ? minor_units{} : b.ticket(id).price() - fees.back();
  }
  TRY(prices.check_no_change_depends_on(chosen));
  auto step = prices.step(tickets, excused);
  step.balance = minor_units{} - chosen_refund;
  step.is_excused = chosen.empty();
  auto const settled = settle(step);
  auto to_reclaim = settled.reclaimed;
  for (auto i = std::size_t{0}; i < ids.size(); ++i) {
    auto const price = b.ticket(ids[i]).price();
    auto const reclaimed =
        has_ticket(excused, ids[i]) ? minor_units{} : std::min(to_reclaim, price - fees[i]);
    to_reclaim = to_reclaim - reclaimed;
    add_refunded_ticket(out, ids[i], price, fees[i] + reclaimed);
    out.refunds.back().reclaimed += reclaimed;
  }
  out.refunds.front().uncollected = settled.uncollected;
  // An amount that staff have chosen is all that goes back.
  out.cost.restored = asked.waived && asked.waived->amount ? minor_units{} : settled.restored;
  out.discounts = prices.return_reclaimed(
      out.cost.restored, asked.waived ? refund_cause::waived : refund_cause::asked);
  out.cost.reclaimed = settled.reclaimed;
  out.cost.to_return += out.cost.restored;
  // Staff decide for themselves: a waiver may be compensation for a journey that was made.
  if (!asked.waived) {
    TRY(check_children_left(b, s.rules, {tickets}));
  }
  TRY(check_quoted(asked.quoted, out.cost));
  return out;
}

}  // namespace

result<quote_view> quote(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto const slot = TRY(order_to_refund(b, asked));
  if (is_card_refund(b, slot, asked)) {
    return TRY(plan_card_refund(b, s, slot, asked, now)).cost;
  }
  auto prices = booking_prices{b, s, slot, operator_sale(s, now)};
  return quote(b, s, asked, prices);
}

result<quote_view> quote(book const& b,
                         sale const& s,
                         refund_tickets const& asked,
                         booking_prices& prices) {
  return TRY(plan(b, s, b.slot_of(asked.order), asked, prices)).cost;
}

result<outcome> decide(book const& b, sale const& s, refund_tickets const& asked, instant now) {
  auto const slot = TRY(order_to_refund(b, asked));
  if (is_card_refund(b, slot, asked)) {
    auto const card = TRY(plan_card_refund(b, s, slot, asked, now));
    return outcome{
        .events = {card.refund},
        .answer = recorded_result{.order = asked.order, .status = order_status::refunded}};
  }
  auto prices = booking_prices{b, s, slot, operator_sale(s, now)};
  auto planned = TRY(plan(b, s, slot, asked, prices));
  auto const first = b.slot_of(planned.cost.order);
  auto const after = b.refunded(first) | ticket_mask(planned.refunds.front().tickets);
  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = planned.cost.order,
                                               .status = b.status_without(first, after),
                                               .refunded = after}};
  auto const add = [&](auto refund) {
    if (asked.as_credit && refund.amount > minor_units{}) {
      auto const own = b.slot_of(refund.order);
      refund.voucher =
          voucher_of(booking_id(b, own), is_test_order(b, own, order_status::ticketed));
    }
    out.events.emplace_back(std::move(refund));
  };
  auto refunded = ticket_set{};
  for (auto const& each : planned.refunds) {
    add_to(refunded, order_tickets{each.order, ticket_mask(each.tickets)});
  }
  planned.refunds.back().returned_code = code_to_return(b, s, slot, refunded);
  for (auto& refund : planned.refunds) {
    if (asked.waived) {
      refund.cause = refund_cause::waived;
      refund.staff = asked.waived->staff;
      refund.reason = asked.waived->reason;
      refund.is_partial = refund.fee > minor_units{};
    }
    add(std::move(refund));
  }
  std::ranges::for_each(planned.discounts, add);
  return out;
}

}  // namespace chepiao
