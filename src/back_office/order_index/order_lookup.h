#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/order_reference.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"

// Lookups by key in the order index. The connection is one of the reporting store.

namespace chepiao {

// What the index knows of an order and the order store does not.
struct indexed_order {
  std::int64_t number = 0;
  order_id order;
  sales_channel channel{};
  ticket_mask checked_in{};  // passed a gate
};

// An order matches if it has any of these.
struct order_keys {
  std::optional<order_reference> reference{};
  std::optional<order_id> order{};
  std::optional<payment_id> payment{};
  std::vector<account_id> accounts{};
  std::vector<passenger_id> passengers{};
  std::vector<order_id> orders{};
  std::int64_t before = std::numeric_limits<std::int64_t>::max();  // a bound on the order's number
};

// The newest `limit` orders that match, newest first.
std::vector<indexed_order> find_orders(sql::connection&, order_keys const&, std::size_t limit);

// Gives those of the passengers who match, sorted.
using passenger_filter = std::function<std::vector<passenger_id>(std::span<passenger_id const>)>;
struct found_order_page {
  std::vector<indexed_order> orders;
  std::optional<std::int64_t> next;  // `before` of the next page
};
// A page of find_orders. The filter, which may be null, stands for more passengers than keys can
// list. It is tried on the newest orders, up to `scanned_max`, so a short page may have a next one.
found_order_page find_order_page(sql::connection&,
                                 order_keys const&,
                                 passenger_filter const&,
                                 std::size_t limit,
                                 std::int64_t scanned_max = 100'000);

std::int64_t last_order_number(sql::connection&);  // 0 if there is no order
std::optional<indexed_order> find_indexed_order(sql::connection&, order_id);
std::vector<indexed_order> orders_numbered(sql::connection&, std::span<std::int64_t const>);

}  // namespace chepiao
