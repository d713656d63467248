#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/rng.h"
#include "platform/crypto/siphash.h"

namespace chepiao {

// The names that browsers keep, so that people behind one address can be told apart. Whoever asks
// gets one: it proves nothing but that it was asked for here, and 64 bits of seal are enough for
// that. Text form: 32 lower-case hex digits, the number and its seal.
class device_names {
 public:
  explicit device_names(siphash_key key) : key_{key} {}

  std::string fresh(rng&) const;
  // The number, never 0; 0 for a text that is none of ours.
  std::uint64_t read(std::string_view) const;

 private:
  siphash_key const key_;
};

}  // namespace chepiao
