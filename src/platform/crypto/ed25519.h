#pragma once

#include <array>
#include <cstddef>
#include <span>

#include "platform/base/ids.h"

// Signatures that anybody can check who has the public key: Ed25519, RFC 8032.

namespace chepiao::ed25519 {

using public_key = std::array<std::byte, 32>;
using signature = std::array<std::byte, 64>;

// Of the private key that `seed` is. Throws std::runtime_error when OpenSSL has no memory.
public_key public_half(digest256 const& seed);
signature sign(digest256 const& seed, std::span<std::byte const> message);
bool is_signed(public_key const&, std::span<std::byte const> message, signature const&);

}  // namespace chepiao::ed25519
