#include "agency/host/number_shuffle.h"

#include <bit>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/crypto/hash.h"

// A Feistel network over the next even number of bits. Where it leads beyond `size` it is walked on
// until it comes back: less than four steps on average.

namespace chepiao::host {
namespace {

constexpr auto kRounds = std::uint8_t{8};
constexpr auto kSizeMax = std::uint64_t{1} << 40U;

unsigned half_of_bits(std::uint64_t size) {
  return (static_cast<unsigned>(std::bit_width(size - 1)) + 1) / 2;
}

}  // namespace

number_shuffle::number_shuffle(digest256 const& key, std::uint64_t size)
    : key_{key}, size_{size}, half_bits_{half_of_bits(size)} {
  CHECK(size >= 2 && size <= kSizeMax);
}

std::uint64_t number_shuffle::round(std::uint64_t half, std::uint8_t number) const {
  auto text = byte_writer{};
  text.put(number);
  text.put(half);
  text.put(size_);
  return first_u64(key_.of(text.bytes())) & ((std::uint64_t{1} << half_bits_) - 1);
}

std::uint64_t number_shuffle::once(std::uint64_t n, bool is_back) const {
  auto left = n >> half_bits_;
  auto right = n & ((std::uint64_t{1} << half_bits_) - 1);
  for (auto i = std::uint8_t{0}; i < kRounds; ++i) {
    if (is_back) {
      auto const before = right ^ round(left, static_cast<std::uint8_t>(kRounds - 1 - i));
      right = std::exchange(left, before);
    } else {
      auto const after = left ^ round(right, i);
      left = std::exchange(right, after);
    }
  }
  return left << half_bits_ | right;
}

std::uint64_t number_shuffle::forth(std::uint64_t n) const {
  CHECK(n < size_);
  do {
    n = once(n, false);
  } while (n >= size_);
  return n;
}

std::uint64_t number_shuffle::back(std::uint64_t n) const {
  CHECK(n < size_);
  do {
    n = once(n, true);
  } while (n >= size_);
  return n;
}

}  // namespace chepiao::host
