#pragma once

#include <cstdint>
#include <vector>

#include "back_office/reporting/live_order_table.h"
#include "platform/base/ids.h"
#include "sales/event/event.h"

namespace chepiao {

// What an order adds to the counts of departures. Later events name only the order, so this is kept
// until the order leaves the engine.
struct board_order {
  struct ticket {
    departure_id departure;
    place_class_id place_class{};
    ticket_place place{};
    stop_index from{};
    stop_index to{};
    bool is_gone = false;
  };

  struct waitlist_choice {
    departure_id departure;
    bool is_counted = false;  // a wish for an added train may come before the train is opened
  };

  bool is_paid = false;
  bool is_test = false;
  bool borrows_places = false;  // a change of extras: until it is paid, its tickets do not count
  std::vector<ticket> tickets{};
  std::vector<std::uint8_t> gives_back{};  // of a change: tickets of the old order
  std::vector<waitlist_choice> wishes{};   // while it waits for seats
  std::uint8_t passengers = 0;             // likewise
  instant paid_at{};                       // likewise: its place in the queue

  static constexpr auto kTable = "board_orders";
  void pack(field_packer&) const;
  void unpack(field_unpacker);
};

using board_orders = live_order_table<board_order>;

}  // namespace chepiao
