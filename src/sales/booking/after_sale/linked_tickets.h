#pragma once

#include <cstddef>
#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// The tickets of the order with those that they cannot go without: the parts of a leg on which one
// passenger changes seats go together.
inline ticket_mask with_linked(book const& b, order_row const& o, ticket_mask tickets) {
  auto all = tickets;
  for (auto const index : ticket_indices(tickets)) {
    auto const& t = b.ticket(o, index);
    for (auto i = std::size_t{0}; i < o.tickets; ++i) {
      auto const& other = b.ticket(o, i);
      if (other.leg == t.leg && other.document == t.document) {
        all.add(i);
      }
    }
  }
  return all;
}

}  // namespace chepiao
