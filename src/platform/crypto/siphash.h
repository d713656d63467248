#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace chepiao {

struct siphash_key {
  std::uint64_t first = 0;
  std::uint64_t second = 0;
};

// SipHash-2-4 (Aumasson and Bernstein, 2012): short, fast, and without the key nobody finds inputs
// that fall together.
std::uint64_t siphash(siphash_key const&, std::span<std::byte const>);
// Of the number's eight bytes, little-endian.
std::uint64_t siphash(siphash_key const&, std::uint64_t);

}  // namespace chepiao
