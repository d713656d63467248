#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sales/inventory/stretch.h"
#include "sales/quota/bid_prices.h"

namespace chepiao {

struct past_sale {
  stretch stops;
  std::size_t days_before = 0;  // whole days before the departure
  std::uint32_t tickets = 0;
};

// The sales of one class on one past departure.
using past_departure = std::vector<past_sale>;

// The highest number of tickets on one segment.
std::uint32_t peak_load(std::uint16_t segments, past_departure const&);

// The demand for a departure like these. Sales understate demand once a segment is full, so a
// journey counts only on the days on which it could be bought, and the other days are filled in
// from its share of the sales and the train's booking curve. Requires stops within the run.
std::vector<expected_demand> estimate_demand(std::uint16_t segments,
                                             std::uint16_t seats,
                                             std::span<past_departure const>);

}  // namespace chepiao
