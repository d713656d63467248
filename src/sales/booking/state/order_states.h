#pragma once

#include <algorithm>
#include <array>

#include "sales/event/record.h"

namespace chepiao {

struct order_transition {
  order_status from{};
  order_status to{};
};

// The life of an order: what may become of it. INIT is an order that waits for seats and has not
// paid its deposit, RESERVED one that holds seats; nothing leaves the states without a line.
inline constexpr auto kOrderTransitions = std::to_array<order_transition>({
    {order_status::init, order_status::paid},
    {order_status::init, order_status::cancelled},
    {order_status::init, order_status::expired},
    {order_status::reserved, order_status::paid},
    {order_status::reserved, order_status::cancelled},
    {order_status::reserved, order_status::expired},
    {order_status::paid, order_status::ticketed},
    {order_status::paid, order_status::cancelled},  // of those that wait, with the deposit back
    {order_status::paid, order_status::expired},    // likewise
    {order_status::ticketed, order_status::refunded},
    {order_status::ticketed, order_status::changed},
});

constexpr bool may_become(order_status from, order_status to) {
  return std::ranges::any_of(
      kOrderTransitions, [&](order_transition const& t) { return t.from == from && t.to == to; });
}

}  // namespace chepiao
