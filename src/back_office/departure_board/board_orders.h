#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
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
  bool borrows_places = false;  // a change of extras: until it is paid, its tickets do not count
  std::vector<ticket> tickets{};
  std::vector<std::uint8_t> gives_back{};  // of a change: tickets of the old order
  std::vector<waitlist_choice> wishes{};   // while it waits for seats
  std::uint8_t passengers = 0;             // likewise
  instant paid_at{};                       // likewise: its place in the queue
};

// As of the last flush; nothing once the order has left the engine.
std::optional<board_order> find_board_order(sql::connection& reporting, order_id);

// The table of those orders, behind a write-back cache. Throws sql::error, corrupt_bytes.
class board_orders {
 public:
  static std::string_view table();

  explicit board_orders(sql::connection&);

  // What these two return is saved by flush(), and is valid until then or until erase().
  board_order& add(order_id);
  board_order* find(order_id);  // null if unknown
  void erase(order_id);
  void flush();

 private:
  sql::statement find_;
  sql::statement put_;
  sql::statement erase_;
  std::unordered_map<order_id, board_order> changed_;
};

}  // namespace chepiao
