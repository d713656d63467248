#include <algorithm>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/money/credit_rule.h"
#include "sales/booking/money/recall.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/command/compensation_refusals.h"
#include "sales/command/counter_refusals.h"

// Compensation for delays. The caller has worked out what is due; the engine sees to it that no
// ticket gets it twice, beyond its price, or beside a refund. See ADR 49.

namespace chepiao {
namespace {

// A claim's order, from the book or from its copy.
struct claimed_order {
  order_id booking;
  std::vector<held_ticket> tickets;
  ticket_mask gone{};
  ticket_amounts compensated;
  bool is_test = false;
  past_order const* past = nullptr;
};

result<claimed_order> order_of_claim(book const& b, compensation_claim const& claim) {
  auto const slot = b.slot_of(claim.order);
  if (slot == book::kNone || b.order(slot).over) {
    if (!claim.past) return refuse(refusal_code::unknown_order);
    auto const& past = *claim.past;
    TRY(check_recall(b, past));
    return claimed_order{past.booking.front(), past.facts.tickets, past.facts.gone,
                         past.compensated,     past.is_test,       &past};
  }
  if (b.order(slot).status != order_status::ticketed) return refuse(refusal_code::already_refunded);
  if ((b.changes().changing_tickets(claim.order) & listed_tickets(claim.totals)).any()) {
    return refuse(refusal_code::change_pending);
  }
  auto order = b.view(slot, order_status::ticketed, b.refunded(slot));
  return claimed_order{booking_id(b, slot), std::move(order.tickets), order.refunded,
                       std::move(order.compensated), order.is_test};
}

result<tickets_compensated> compensation_of(book const& b,
                                            claimed_order const& order,
                                            compensation_claim const& claim) {
  auto out = tickets_compensated{.order = claim.order, .delay = claim.delay};
  auto on_pass = std::size_t{0};
  for (auto const& [index, total] : claim.totals) {
    if (index >= order.tickets.size()) return refuse(refusal_code::unknown_ticket);
    if (order.gone.has(index)) return refuse(refusal_code::already_refunded);
    if ((listed_tickets(out.tickets) & ticket_bit(index)).any()) {
      return refuse(refusal_code::invalid_field);
    }
    auto const& ticket = order.tickets[index];
    if (ticket.offer->pass) {
      ++on_pass;
    } else if (total > ticket.price) {
      return refuse(refusal_code::refund_exceeds_payment);
    }
    out.tickets.push_back(
        {index, std::max(total - amount_for(order.compensated, index), minor_units{})});
  }
  if (out.amount() == minor_units{}) return refuse(refusal_code::already_compensated);
  if (on_pass == 0) return out;
  if (on_pass < out.tickets.size()) return refuse(refusal_code::invalid_field);
  if (!can_take_credit(b, order.booking)) return refuse(refusal_code::credit_not_available);
  out.voucher = voucher_of(order.booking, order.is_test);
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const&, compensate_tickets const& asked, instant) {
  if (asked.claims.size() > compensate_tickets::kClaimsMax) {
    return refuse(refusal_code::invalid_field);
  }
  auto out = outcome{};
  auto bookings = std::set<order_id>{};
  auto recalls = b.payments().recall_number();
  for (auto const& claim : asked.claims) {
    auto const order = TRY(order_of_claim(b, claim));
    if (!bookings.insert(order.booking).second) return refuse(refusal_code::invalid_field);
    auto paid = TRY(compensation_of(b, order, claim));
    paid.staff = asked.staff;
    if (order.past != nullptr) {
      if (paid.voucher == voucher_id{}) {
        paid.refunded_to = TRY(route_of_past_refund(b, *order.past, paid.amount()));
      }
      ++recalls;
      TRY(add_recall(b, *order.past, recalls, paid.refunded_to, out.events));
    }
    out.events.emplace_back(std::move(paid));
  }
  return out;
}

}  // namespace chepiao
