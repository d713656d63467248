#pragma once

#include <cstddef>
#include <filesystem>
#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "platform/base/instant.h"
#include "platform/db/sql.h"
#include "sales/read_model/order_record_table.h"
#include "sales/read_model/order_store.h"

namespace chepiao::trips {

// Whether it is a pass that has not ended, and has a ride left.
bool is_usable_pass(card_view const&, instant now);

// When the next train of an order is scheduled to leave, or nothing if the order is past. An order
// is upcoming while it is unpaid, on the waitlist, or has a ticket whose train arrived less than
// two hours ago. That includes a ticket that was refunded because its train is cancelled. A pass
// is upcoming until it ends or has no ride left. Its time is its end, so it follows its rides.
std::optional<instant> next_departure(stored_order const&, instant now);

// What a list has one entry for. A booking is upcoming while any of its orders is, and one of them
// stands for it.
enum class trip_unit : bool { order, booking };

// An account's orders, divided into upcoming and past. Thread-safe. All methods block and throw
// sql::error, and std::invalid_argument for a cursor of another list.
class trip_list {
 public:
  trip_list(order_store&, std::filesystem::path const& data_folder);

  // Unpaid orders first, then by next departure. Considers the kUpcomingMax soonest orders.
  static constexpr auto kUpcomingMax = 2000;
  order_page upcoming(
      account_id, instant now, std::string_view cursor, std::size_t limit, trip_unit);
  // Latest booking first. A page may be short or empty although another follows.
  order_page past(account_id, instant now, std::string_view cursor, std::size_t limit, trip_unit);
  // The orders that may still change: the upcoming ones and the latest bookings. May repeat some.
  std::vector<stored_order> current(account_id, instant now);

 private:
  std::vector<stored_order> candidates(account_id, instant now);

  order_store& orders_;
  std::mutex mutex_;
  sql::connection db_;
  order_record_table rows_;
};

}  // namespace chepiao::trips
