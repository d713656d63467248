#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>

#include "sales/event/record.h"

// The channel that a record's command came through. The engine compares only the first half of a
// command's digest, so the second half can name the channel, and a retry across an upgrade is still
// recognized. Releases 1 to 3 named none.

namespace chepiao {

inline constexpr auto kChannelMark =
    std::to_array({std::byte{0xC4}, std::byte{0xA2}, std::byte{0x2E}, std::byte{0x1B},
                   std::byte{0x7D}, std::byte{0x90}, std::byte{0x53}});

constexpr digest128 with_channel(digest128 digest, sales_channel channel) {
  if (channel != sales_channel::web) {
    std::ranges::copy(kChannelMark, std::span{digest}.last(kChannelMark.size() + 1).begin());
    digest.back() = static_cast<std::byte>(channel);
  }
  return digest;
}

// The web also stands for a record that names none.
constexpr sales_channel command_channel(record const& decided) {
  for (auto const each : {sales_channel::counter, sales_channel::agency}) {
    if (decided.identity &&
        decided.identity->digest == with_channel(decided.identity->digest, each)) {
      return each;
    }
  }
  return sales_channel::web;
}

}  // namespace chepiao
