#include "platform/crypto/siphash.h"

#include <array>
#include <bit>

namespace chepiao {
namespace {

class state {
 public:
  explicit state(siphash_key const& key)
      : v0_{key.first ^ 0x736F6D6570736575ULL},
        v1_{key.second ^ 0x646F72616E646F6DULL},
        v2_{key.first ^ 0x6C7967656E657261ULL},
        v3_{key.second ^ 0x7465646279746573ULL} {}

  void take_in(std::uint64_t word) {
    v3_ ^= word;
    round();
    round();
    v0_ ^= word;
  }

  std::uint64_t finish() {
    v2_ ^= 0xFF;
    for (auto i = 0; i < 4; ++i) {
      round();
    }
    return v0_ ^ v1_ ^ v2_ ^ v3_;
  }

 private:
  void round() {
    v0_ += v1_;
    v2_ += v3_;
    v1_ = std::rotl(v1_, 13) ^ v0_;
    v3_ = std::rotl(v3_, 16) ^ v2_;
    v0_ = std::rotl(v0_, 32);
    v2_ += v1_;
    v0_ += v3_;
    v1_ = std::rotl(v1_, 17) ^ v2_;
    v3_ = std::rotl(v3_, 21) ^ v0_;
    v2_ = std::rotl(v2_, 32);
  }

  std::uint64_t v0_;
  std::uint64_t v1_;
  std::uint64_t v2_;
  std::uint64_t v3_;
};

std::uint64_t word_of(std::span<std::byte const> bytes) {
  auto word = std::uint64_t{0};
  for (auto i = bytes.size(); i-- > 0;) {
    word = (word << 8U) | std::to_integer<std::uint64_t>(bytes[i]);
  }
  return word;
}

}  // namespace

std::uint64_t siphash(siphash_key const& key, std::span<std::byte const> bytes) {
  auto hash = state{key};
  auto rest = bytes;
  for (; rest.size() >= 8; rest = rest.subspan(8)) {
    hash.take_in(word_of(rest.first(8)));
  }
  hash.take_in((static_cast<std::uint64_t>(bytes.size()) << 56U) | word_of(rest));
  return hash.finish();
}

std::uint64_t siphash(siphash_key const& key, std::uint64_t number) {
  auto hash = state{key};
  hash.take_in(number);
  hash.take_in(std::uint64_t{8} << 56U);
  return hash.finish();
}

}  // namespace chepiao
