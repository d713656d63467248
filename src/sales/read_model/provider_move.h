#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"

namespace chepiao {

// Money that a payment provider moved for us, as the journal knows it.
struct provider_move {
  payment_id payment;
  std::uint32_t payout = 0;  // 0: it came in
  instant at{};              // when we learned of it
  minor_units amount{};
  currency money;
};

}  // namespace chepiao
