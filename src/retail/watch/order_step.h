#pragma once

#include <optional>
#include <vector>

#include "sales/event/record.h"

namespace chepiao {

// What became of an order, by the journal.
struct order_step {
  order_id order;
  order_status status{};
  std::vector<held_ticket> tickets = {};  // that it has got

  // Nothing for an event that says nothing of the kind. Without `tickets`, since every sale passes
  // here.
  static std::optional<order_step> in(event const&);
  static std::vector<held_ticket> tickets_in(event const&);
};

}  // namespace chepiao
