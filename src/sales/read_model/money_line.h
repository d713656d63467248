#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/event.h"

namespace chepiao {

enum class money_move : std::uint8_t {
  paid,      // by the buyer
  returned,  // to the buyer, or on its way there
  fee,       // kept of what was paid, for a refund or a change
};

// What an order's money did: a line of the buyer's statement.
struct money_line {
  instant at{};
  order_id order;
  money_move what{};
  payment_method method{};  // of what was paid
  minor_units amount{};     // more than nothing
  currency money;
};

}  // namespace chepiao
