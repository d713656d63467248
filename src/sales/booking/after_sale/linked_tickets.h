#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// The tickets of the order with those that they cannot go without: the parts of a leg on which one
// passenger changes seats go together.
inline std::uint64_t with_linked(book const& b, order_row const& o, std::uint64_t tickets) {
  auto all = tickets;
  for (auto left = tickets; left != 0; left &= left - 1) {
    auto const& t = b.ticket(o, static_cast<std::size_t>(std::countr_zero(left)));
    for (auto i = std::size_t{0}; i < o.tickets; ++i) {
      auto const& other = b.ticket(o, i);
      if (other.leg == t.leg && other.document == t.document) {
        all |= std::uint64_t{1} << i;
      }
    }
  }
  return all;
}

}  // namespace chepiao
