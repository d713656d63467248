#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "agency/host/numbers.h"
#include "sales/read_model/money_line.h"

// The numbering of a booking's tickets, for the host and for notices that name them. `Order` is an
// order_view or a stored_order.

namespace chepiao {
class identity;
}

namespace chepiao::host {

numbers installation_numbers(identity const&);

constexpr bool is_issued_status(order_status status) {
  return status == order_status::ticketed || status == order_status::refunded ||
         status == order_status::changed;
}

// In the sequence of issue, so that a change that is paid late renumbers no ticket.
template <typename Order>
std::vector<Order const*> numbered_orders(std::vector<Order> const& orders,
                                          std::span<money_line const> money) {
  auto out = std::vector{&orders.front()};
  for (auto const& each : std::span{orders}.subspan(1)) {
    if (is_issued_status(each.status)) out.push_back(&each);
  }
  std::ranges::stable_sort(std::span{out}.subspan(1), {}, [&](Order const* order) {
    auto issued = order->created_at;
    for (auto const& line : money) {
      if (line.order == order->order && line.what == money_move::paid) issued = line.at;
    }
    return issued;
  });
  return out;
}

// pnr_ticket::serial. Nothing for a ticket that was never issued.
template <typename Order>
std::optional<std::size_t> issued_serial(std::vector<Order> const& orders,
                                         std::span<money_line const> money,
                                         ticket_id ticket) {
  auto before = std::size_t{0};
  for (auto const* const order : numbered_orders(orders, money)) {
    if (order->order == ticket.order && is_issued_status(order->status)) {
      return before + ticket.index;
    }
    before += order->tickets.size();
  }
  return std::nullopt;
}

}  // namespace chepiao::host
