#pragma once

#include <cstdint>

// The layout of a free_counts version. Its low bits count minor changes: seats that are taken or
// given back while every affected stretch has ample ones. Such a change cannot decide whether a
// small party finds seats. An overflow of those bits merely passes for a major change.

namespace chepiao {

inline constexpr auto kAmpleSeats = std::uint16_t{9};
inline constexpr auto kMinorVersionMask = std::uint64_t{0xFF};

constexpr std::uint64_t next_major_version(std::uint64_t version) {
  return (version | kMinorVersionMask) + 1;
}

}  // namespace chepiao
