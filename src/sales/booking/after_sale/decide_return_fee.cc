#include "sales/booking/decide.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/counter_refusals.h"

namespace chepiao {

result<outcome> decide(book const& b, sale const&, return_fee const& asked, instant) {
  // An order can have 255 idempotency keys, and the refunds of its tickets need some of them.
  constexpr auto kKeysMax = 128;
  auto const slot = TRY(any_order(b, asked.order));
  auto const& o = b.order(slot);
  // It is about to leave the engine, and is refunded as one that has.
  if (o.over) return refuse(refusal_code::unknown_order);
  auto const kept = b.fees_kept(slot);
  auto const amount = asked.amount.value_or(kept);
  if (o.keys() >= kKeysMax || amount <= minor_units{} || amount > kept) {
    return refuse(refusal_code::fee_not_returnable);
  }
  return outcome{
      .events = {fee_returned{.order = o.id,
                              .amount = amount,
                              .staff = asked.waived.staff,
                              .reason = asked.waived.reason}},
      .answer = recorded_result{.order = o.id, .status = o.status, .refunded = b.refunded(slot)}};
}

}  // namespace chepiao
