#pragma once

#include <cstddef>
#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// Ticket `index` of an order, in a mask of its tickets.
constexpr std::uint64_t ticket_bit(std::size_t index) {
  return std::uint64_t{1} << index;
}

// The tickets of the order that lose their place, with those that go when they do: the other parts
// of a leg, and children who would be left alone.
std::uint64_t with_companions(book const&, std::uint32_t slot, std::uint64_t lost);

}  // namespace chepiao
