#pragma once

#include <optional>

#include "sales/event/record.h"

namespace chepiao {

// What became of an order, by the journal.
struct order_step {
  order_id order;
  order_status status{};

  // Nothing for an event that says nothing of the kind.
  static std::optional<order_step> in(event const&);
};

}  // namespace chepiao
