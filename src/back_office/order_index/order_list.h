#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "back_office/order_index/order_lookup.h"
#include "platform/base/enum_table.h"
#include "platform/db/sql.h"
#include "sales/event/record.h"

// Filtered and sorted pages of the order index.

namespace chepiao {

inline constexpr auto kEveryOrderStatus = kEnumValues<order_status>;

enum class order_sort : std::uint8_t { created_at, total };

// A place in a sorted list. Orders with the same total are in the order of their numbers.
struct order_position {
  std::int64_t total = 0;  // 0 unless the list is sorted by it
  std::int64_t number = 0;
  friend auto operator<=>(order_position const&, order_position const&) = default;
};

struct order_list_query {
  std::vector<order_status> statuses{};  // none: all
  std::optional<sales_channel> channel{};
  std::optional<instant> from{};    // created at or after
  std::optional<instant> before{};  // created before
  bool by_wrong_clock = false;      // see last_correction_of_orders()
  std::optional<departure_id> departure{};
  std::optional<account_id> account{};
  order_sort sort = order_sort::created_at;
  bool descending = true;
  std::optional<order_position> after{};  // `next` of the page before
  std::size_t limit = 50;                 // at least 1
};

struct order_list_page {
  std::vector<indexed_order> orders;
  std::optional<order_position> next;
};

// The connection is one of the reporting store.
order_list_page list_orders(sql::connection&, order_list_query const&);
// The time of the last correction of a clock by which orders were made. They all have that time.
std::optional<instant> last_correction_of_orders(sql::connection&);

}  // namespace chepiao
