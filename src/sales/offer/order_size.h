#pragma once

#include <cstddef>

// The size of an order, which the engine enforces and searches respect.

namespace chepiao {

// One for each passenger and leg. An index is one byte, and barcodes reserve the highest values.
inline constexpr auto kOrderTicketsMax = std::size_t{252};

}  // namespace chepiao
