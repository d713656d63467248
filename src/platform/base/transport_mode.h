#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao {

// The kind of vehicle that runs a service. It decides words and pictures, never a sale. The values
// are stored in the catalog.
enum class transport_mode : std::uint8_t { rail, bus, ferry };

inline constexpr auto kTransportModes = kEnumValues<transport_mode>;

constexpr std::string_view name_of(transport_mode mode) {
  constexpr auto kNames = std::to_array<std::string_view>({"rail", "bus", "ferry"});
  return enum_entry(kNames, mode);
}

constexpr std::optional<transport_mode> transport_mode_named(std::string_view name) {
  for (auto const mode : kTransportModes) {
    if (name_of(mode) == name) {
      return mode;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao
