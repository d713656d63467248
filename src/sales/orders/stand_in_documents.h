#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "sales/command/command.h"

namespace chepiao::sales {

// The engine tells people apart by their document. A passenger without one gets a key that no other
// order has, from the random bits of this order's id, so the real-name rules never match them.
inline void add_stand_in_documents(order_id order, std::span<passenger_ref> passengers) {
  constexpr auto kGoldenRatio = std::uint64_t{0x9E3779B97F4A7C15};
  auto key = order.high * kGoldenRatio ^ order.low;
  for (auto& each : passengers) {
    key += kGoldenRatio;
    if (each.document == document_hash{}) {
      each.document = document_hash{std::max(key, std::uint64_t{1})};
    }
  }
}

}  // namespace chepiao::sales
