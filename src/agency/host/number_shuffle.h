#pragma once

#include <cstdint>

#include "platform/crypto/keyed_hash.h"

namespace chepiao::host {

// Every number below `size` has another one below it, and back: a permutation that only who knows
// the key can tell from chance. What is numbered in order gets numbers that nobody guesses in
// order.
class number_shuffle {
 public:
  // `size` from 2 to 2^40.
  number_shuffle(digest256 const& key, std::uint64_t size);

  // Require a number below size.
  std::uint64_t forth(std::uint64_t) const;
  std::uint64_t back(std::uint64_t) const;

 private:
  std::uint64_t round(std::uint64_t half, std::uint8_t number) const;
  std::uint64_t once(std::uint64_t, bool is_back) const;

  keyed_hash key_;
  std::uint64_t size_;
  unsigned half_bits_;
};

}  // namespace chepiao::host
