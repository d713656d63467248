#pragma once

#include <cstddef>

// The size of an order, which the engine enforces and searches respect.

namespace chepiao {

// One for each passenger and leg.
inline constexpr auto kOrderTicketsMax = std::size_t{64};

}  // namespace chepiao
