#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/event.h"

namespace chepiao {

// Money that a payment provider moved for us, as the journal knows it.
struct provider_move {
  payment_id payment;
  std::uint32_t payout = 0;  // 0: it came in
  instant at{};              // when we learned of it
  minor_units amount{};
  currency money;
};

// A reversal in its latest state. `what.as_of` is when the journal recorded that state.
struct stored_reversal {
  std::int64_t number = 0;  // rises with each change
  payment_id payment;
  order_id order;
  payment_method method{};
  currency money;
  reversal what;
};

}  // namespace chepiao
