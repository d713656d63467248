#pragma once

#include <array>
#include <cstddef>
#include <span>

// MD5 and SHA-1, only for external protocols that prescribe them. Our own formats use hash.h.

namespace chepiao {

std::array<std::byte, 16> md5_of(std::span<std::byte const>);
std::array<std::byte, 20> sha1_of(std::span<std::byte const>);
std::array<std::byte, 20> hmac_sha1(std::span<std::byte const> key,
                                    std::span<std::byte const> message);

}  // namespace chepiao
