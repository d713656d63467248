#pragma once

#include "sales/command/reply.h"
#include "sales/event/payment_row.h"

namespace chepiao {

inline payment_outcome outcome_of(payment_row const& row) {
  switch (row.state) {
    case payment_state::open:
      return payment_outcome::open;
    case payment_state::ended:
      return payment_outcome::ended;
    case payment_state::received:
      break;
  }
  return row.pays_for ? payment_outcome::paid : payment_outcome::returned;
}

// What its buyer sees of a payment, without the deadline, which is its order's.
inline payment_view view_of(payment_id id, payment_row const& row) {
  auto out = payment_view{.payment = id,
                          .method = row.method,
                          .money = row.money,
                          .amount = row.amount,
                          .outcome = outcome_of(row),
                          .order = row.pays_for.value_or(row.order)};
  for (auto const& payout : row.payouts) {
    out.due_back += payout.settled ? minor_units{} : payout.amount;
  }
  return out;
}

}  // namespace chepiao
