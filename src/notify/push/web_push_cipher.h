#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "platform/crypto/p256.h"

namespace chepiao::channels {

// What a browser gives to whoever may push to it.
struct browser {
  std::span<std::byte const> key;   // a point on P-256
  std::span<std::byte const> auth;  // 16 bytes
};

// For this browser's eyes only (RFC 8291), in one record. `sender` and `salt` are for this message
// alone.
std::string sealed_for(browser const&,
                       std::string_view text,
                       p256_pair const& sender,
                       std::array<std::byte, 16> const& salt);

}  // namespace chepiao::channels
