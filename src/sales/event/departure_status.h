#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// What the operator has announced about a departure on the day.
struct departure_status {
  static constexpr auto kDelayMax = seconds{48 * 3600};
  static constexpr auto kPlatformBytesMax = std::size_t{32};

  std::vector<std::int32_t> delays_s;  // by stop, 0 to kDelayMax; empty: on time everywhere
  std::vector<std::string> platforms;  // by stop; empty: none is known
  bool sales_closed = false;

  seconds delay_at(stop_index stop) const {
    auto const n = std::size_t{std::to_underlying(stop)};
    return seconds{n < delays_s.size() ? delays_s[n] : 0};
  }
  std::string platform_at(stop_index stop) const {
    auto const n = std::size_t{std::to_underlying(stop)};
    return n < platforms.size() ? platforms[n] : std::string{};
  }
  friend bool operator==(departure_status const&, departure_status const&) = default;
};

// A seat that is withheld from sale between two stops.
struct seat_block {
  place_class_id place_class{};
  seat_index seat{};
  stop_index from{};
  stop_index to{};
  std::string coach;  // as printed, like the label
  std::string label;
  friend bool operator==(seat_block const&, seat_block const&) = default;
};

}  // namespace chepiao
