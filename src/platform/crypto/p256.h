#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string_view>

#include "platform/base/rng.h"
#include "platform/crypto/evp.h"

// Keys on the curve P-256, as Web Push wants them.

namespace chepiao::channels {

struct p256_pair {
  std::array<std::byte, 32> hidden{};
  std::array<std::byte, 65> shown{};  // a point, uncompressed
};

p256_pair new_p256_pair(rng&);
// Nothing for bytes that are no key.
std::optional<p256_pair> p256_pair_of(std::span<std::byte const> hidden);
bool is_p256_point(std::span<std::byte const>);
evp::key to_evp_key(p256_pair const&);

// The secret that both sides come to (ECDH). `theirs` is a point.
std::array<std::byte, 32> shared_secret(p256_pair const&, std::span<std::byte const> theirs);
// ES256 (RFC 7518, section 3.4).
std::array<std::byte, 64> es256(p256_pair const&, std::string_view text);

}  // namespace chepiao::channels
