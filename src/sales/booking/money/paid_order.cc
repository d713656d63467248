#include "sales/booking/money/paid_order.h"

#include "sales/booking/disruptions/returned_code.h"
#include "sales/booking/money/voucher_state.h"

namespace chepiao {

void add_paid(book const& b,
              std::uint32_t slot,
              payment_method method,
              std::vector<event>& events,
              bool is_test) {
  auto const& o = b.order(slot);
  // A voucher is the method only when it has just paid all that was due.
  auto const amount = method == payment_method::voucher ? minor_units{} : b.due(slot);
  is_test = is_test || b.supplement(slot).has_test_voucher;
  events.emplace_back(
      payment_captured{.order = o.id, .method = method, .amount = amount, .is_test = is_test});
  if (auto const* const card = b.cards().find(slot)) {
    auto const is_gift = card->terms.kind == product_kind::gift_card;
    events.emplace_back(card_issued{
        .order = o.id,
        .voucher = is_gift ? voucher_of(o.id, is_test || method == payment_method::sandbox)
                           : voucher_id{}});
    return;
  }
  if (o.status == order_status::init) {
    return;
  }
  if (auto const* const change = b.changes().find(slot)) {
    events.emplace_back(tickets_changed{.order = o.id,
                                        .credit = change->credit,
                                        .returned = change->left_over(b.total(o)),
                                        .old_order = change->old_order,
                                        .others = change->others,
                                        .retaken_code = code_to_retake(b, slot)});
  }
  events.emplace_back(order_ticketed{o.id});
}

result<void> check_payable(book const& b, std::uint32_t slot, instant now) {
  auto const& o = b.order(slot);
  if (o.status == order_status::expired) return refuse(refusal_code::hold_expired);
  if (o.status != order_status::reserved && o.status != order_status::init) {
    return refuse(refusal_code::not_payable);
  }
  if (now >= o.expires_at()) return refuse(refusal_code::hold_expired);
  if (holds_cancelled_ride(b, slot)) return refuse(refusal_code::departure_cancelled);
  return {};
}

order_status status_once_paid(book const& b, std::uint32_t slot) {
  return b.order(slot).status == order_status::init ? order_status::paid : order_status::ticketed;
}

bool holds_cancelled_ride(book const& b, std::uint32_t slot) {
  auto const& o = b.order(slot);
  for (auto i = std::size_t{0}; o.status == order_status::reserved && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if (auto const& status = b.departure(t).status; status && status->skips_either(t.from, t.to)) {
      return true;
    }
  }
  return false;
}

}  // namespace chepiao
