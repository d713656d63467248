#include "sales/booking/orders/end_test_orders.h"

#include <map>
#include <utility>
#include <variant>

#include "sales/booking/decide.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/own_order.h"
#include "sales/booking/orders/sandbox_orders.h"

namespace chepiao {
namespace {

// A compensated ticket counts as travelled.
ticket_mask tickets_on_open_departures(book const& b, std::uint32_t slot) {
  auto const& o = b.order(slot);
  auto out = ticket_mask{};
  for (auto const index : ticket_indices(ticket_mask::first(o.tickets) & ~b.refunded(slot))) {
    if (b.departure(b.ticket(o, index)).stock) out |= ticket_bit(index);
  }
  for (auto const& [index, amount] : b.compensated(slot)) {
    out &= ~ticket_bit(index);
  }
  return out;
}

// What is left of a spent gift card stays, and no live shop takes it.
bool is_refundable_card(book const& b, std::uint32_t slot, card_row const& card) {
  if (!card.is_open || card.terms.kind != product_kind::gift_card) return card.is_open;
  auto const voucher = view_of(b, b.supplement(slot).vouchers.voucher, b.money(b.order(slot)));
  return !voucher.is_void && voucher.balance >= card.terms.price;
}

// Returns whether the order has anything to end.
bool count_test_order(book const& b, std::uint32_t slot, test_sales& out) {
  auto const& o = b.order(slot);
  if (awaits_payment(o)) return money_so_far(b, slot).has_test;
  if (o.over || !is_test_order(b, slot, o.status)) return false;
  if (o.status == order_status::paid) {
    ++out.waitlist_requests;
    return true;
  }
  if (o.status != order_status::ticketed) return false;
  if (auto const* const card = b.cards().find(slot)) {
    if (!is_refundable_card(b, slot, *card)) return false;
    ++(card->terms.kind == product_kind::gift_card ? out.gift_cards : out.passes);
    return true;
  }
  auto const tickets = ticket_indices(tickets_on_open_departures(b, slot)).size();
  out.tickets += tickets;
  return tickets > 0;
}

// Earlier releases took real money for the change of a test order, and beside a test voucher.
bool is_provider_test_payment(book const& b, payment_row const& paid) {
  auto const slot = paid.pays_for ? b.slot_of(*paid.pays_for) : book::kNone;
  return is_provider(paid.method) && slot != book::kNone && b.order(slot).is_provider_test &&
         b.changes().find(slot) == nullptr && !b.supplement(slot).has_test_voucher;
}

// The provider's test keys are about to be replaced, so nobody could send these refunds.
void settle_test_refunds(book const& b, std::vector<event>& events) {
  add_refund_routes(b, events);
  auto parts = refund_route{};
  for (auto const& each : events) {
    std::visit(
        [&](auto const& e) {
          if constexpr (requires { e.refunded_to; }) {
            parts.insert(parts.end(), e.refunded_to.begin(), e.refunded_to.end());
          }
        },
        each);
  }
  auto added = std::map<payment_id, std::size_t>{};
  for (auto const& part : parts) {
    auto const* const paid = b.payments().find(part.payment);
    if (paid == nullptr || !is_provider_test_payment(b, *paid)) continue;
    auto const number = static_cast<std::uint16_t>(paid->payouts.size() + ++added[part.payment]);
    events.emplace_back(payout_settled{
        .payment = part.payment, .number = number, .amount = part.amount, .reference = {}});
  }
}

result<outcome> cancel_or_refund(book const& b, sale const& s, std::uint32_t slot, instant now) {
  auto const& o = b.order(slot);
  if (o.status != order_status::ticketed) {
    return decide(b, s, cancel_order{.order = o.id, .account = b.owner(o)}, now);
  }
  auto refund = refund_tickets{.order = o.id,
                               .tickets = ticket_indices(tickets_on_open_departures(b, slot)),
                               .waived = fee_waiver{}};
  if (o.tickets == 0) refund.waived = fee_waiver{.amount = b.total(o)};
  return decide(b, s, refund, now);
}

}  // namespace

test_sales find_test_sales(book const& b, std::size_t max) {
  auto out = test_sales{};
  // Waitlist requests end first, or they would get the seats of the tickets that end.
  for (auto const is_waitlisted : {true, false}) {
    for (auto slot = std::uint32_t{0}; slot < b.order_slots(); ++slot) {
      if (b.is_order(slot) && (b.order(slot).status == order_status::paid) == is_waitlisted &&
          count_test_order(b, slot, out) && ++out.order_count <= max) {
        out.orders.push_back(b.order(slot).id);
      }
    }
  }
  return out;
}

result<outcome> decide(book const& b, sale const& s, end_test_order const& request, instant now) {
  auto const slot = TRY(any_order(b, request.order));
  if (auto counts = test_sales{}; !count_test_order(b, slot, counts)) return outcome{};
  auto events = TRY(cancel_or_refund(b, s, slot, now)).events;
  settle_test_refunds(b, events);
  return outcome{.events = std::move(events), .answer = {}};
}

}  // namespace chepiao
