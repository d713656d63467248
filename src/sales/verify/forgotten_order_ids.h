#pragma once

#include <tuple>

#include "sales/event/record.h"

namespace chepiao {

// Constant-size summary of the ids of forgotten orders, to detect their reuse.
//
// The id of an order that a buyer places begins with the time of the request. An order is forgotten
// a day after it was settled at the earliest, so no new id has a time among those of the forgotten.
// The engine also derives ids by hashing, for passengers it moves and for late payments. Those say
// nothing about time, but repeating one means moving a ticket or receiving a payment twice, which
// other checks find.
class forgotten_order_ids {
 public:
  static bool begins_with_time(order_id, instant created_at);
  void add(order_id);  // one that begins with its time

  // Whether the record gives a new order this id although its time is among the forgotten.
  bool is_reused(order_id, record const&) const;

  static auto members(auto& self) {
    auto& [earliest, latest] = self;
    return std::tie(earliest, latest);
  }

 private:
  instant earliest_{instant::max()};
  instant latest_{instant::min()};
};

}  // namespace chepiao
