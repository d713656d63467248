#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/after_sale/compensated_tickets.h"
#include "sales/booking/after_sale/waived_amount.h"
#include "sales/booking/decide.h"
#include "sales/booking/money/recall.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/command/counter_refusals.h"

// Refunds of orders that have left the engine. See ADR 42.

namespace chepiao {
namespace {

struct past_refund {
  ticket_mask tickets{};
  minor_units amount{};
  minor_units kept{};  // the rest of the tickets' price
  voucher_id credit{};
  refund_route route{};
};

result<past_refund> refund_of_tickets(order_recalled const& order, refund_past_order const& asked) {
  auto out = past_refund{};
  for (auto const index : asked.tickets) {
    if (index >= order.tickets.size()) return refuse(refusal_code::unknown_ticket, "ticket_ids");
    out.tickets.add(index);
  }
  for (auto i = std::uint8_t{0}; asked.tickets.empty() && i < order.tickets.size(); ++i) {
    out.tickets |= ticket_bit(i) & ~order.gone;
  }
  if (out.tickets.empty() || (out.tickets & order.gone).any()) {
    return refuse(order.tickets.empty() ? refusal_code::not_refundable
                                        : refusal_code::already_refunded);
  }
  auto price = minor_units{};
  for (auto const index : ticket_indices(out.tickets)) {
    price += order.tickets[index].price;
  }
  out.amount = TRY(waived_amount(asked.waived, price));
  out.kept = price - out.amount;
  return out;
}

result<past_refund> what_goes_back(refund_past_order const& asked) {
  auto const& order = asked.past->facts;
  if (asked.of_fees) {
    auto const amount = asked.waived.amount.value_or(order.fees);
    if (amount <= minor_units{} || amount > order.fees || asked.as_credit) {
      return refuse(refusal_code::fee_not_returnable);
    }
    return past_refund{.amount = amount};
  }
  if (!order.pass || !asked.tickets.empty()) return refund_of_tickets(order, asked);
  auto const amount = TRY(waived_amount(asked.waived, order.fares));
  if (amount == minor_units{}) return refuse(refusal_code::not_refundable);
  return past_refund{.amount = amount};
}

result<past_refund> plan_past_refund(book const& b, refund_past_order const& asked) {
  auto const& past = *asked.past;
  TRY(check_recall(b, past));
  auto out = TRY(what_goes_back(asked));
  TRY(check_not_compensated(past.compensated, out.tickets));
  if (!asked.as_credit) {
    out.route = TRY(route_of_past_refund(b, past, out.amount));
  } else if (auto const credit = TRY(credit_of_past_order(b, past)); out.amount > minor_units{}) {
    out.credit = credit;
  }
  return out;
}

event refund_event(refund_past_order const& asked, past_refund const& planned) {
  auto const by_staff = [&](auto refund) {
    refund.order = asked.past->facts.order;
    refund.amount = planned.amount;
    refund.staff = asked.waived.staff;
    refund.reason = asked.waived.reason;
    refund.refunded_to = planned.route;
    if constexpr (requires { refund.cause; }) {
      refund.cause = refund_cause::waived;
      refund.voucher = planned.credit;
    }
    return event{std::move(refund)};
  };
  if (asked.of_fees) return by_staff(fee_returned{});
  if (planned.tickets.empty()) return by_staff(card_refunded{});
  return by_staff(tickets_refunded{.order = {},
                                   .tickets = ticket_indices(planned.tickets),
                                   .fee = planned.kept,
                                   .is_partial = planned.kept > minor_units{}});
}

}  // namespace

result<quote_view> quote(book const& b, sale const&, refund_past_order const& asked, instant now) {
  auto planned = TRY(plan_past_refund(b, asked));
  auto out = quote_view{};
  out.order = asked.past->facts.order;
  out.money = asked.past->facts.money;
  if (planned.tickets.any()) {
    out.lines = {
        {.tickets = planned.tickets, .price = planned.amount + planned.kept, .fee = planned.kept}};
  }
  out.fee = planned.kept;
  out.to_return = planned.amount;
  out.asked_at = now;
  quote_route(b, std::move(planned.route), out);
  return out;
}

result<outcome> decide(book const& b, sale const&, refund_past_order const& asked, instant) {
  auto const& past = *asked.past;
  auto planned = TRY(plan_past_refund(b, asked));
  auto out = outcome{};
  TRY(add_recall(b, past, past.facts.number, planned.route, out.events));
  out.events.push_back(refund_event(asked, planned));
  return out;
}

}  // namespace chepiao
