#include <algorithm>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/command/counter_refusals.h"
#include "sales/event/opening_payment.h"

namespace chepiao {

result<outcome> decide(book const& b, sale const&, correct_tender const& asked, instant) {
  auto e = asked.correction;
  if (e.from == e.to.code) return refuse(refusal_code::invalid_field, "to");
  if (e.number != b.payments().recall_number() + 1) return refuse(refusal_code::overloaded);

  auto const in_memory = b.payments().counter_payments_for(e.order);
  if (in_memory.empty() && !asked.held) return refuse(refusal_code::unknown_order);
  e.amount = in_memory.empty() ? std::min(e.amount, *asked.held) : minor_units{};
  for (auto const id : in_memory) {
    auto const& row = *b.payments().find(id);
    if (row.reference != e.from || is_opening_payment(id)) continue;
    // Its payout would change tender too, against what the refund has recorded.
    if (row.owes()) return refuse(refusal_code::refund_due);
    e.payments.push_back(id);
    e.amount += row.returnable();
  }
  if (e.amount <= minor_units{}) return refuse(refusal_code::tender_not_held, "from");
  // Another correction came in between, and the caller's limit was checked for less.
  if (e.amount > asked.correction.amount) return refuse(refusal_code::overloaded);
  return outcome{.events = {std::move(e)}, .answer = {}};
}

}  // namespace chepiao
