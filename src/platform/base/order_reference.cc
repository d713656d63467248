#include "platform/base/order_reference.h"

#include <utility>

namespace chepiao {
namespace {

constexpr auto kReferenceAlphabet = std::string_view{"0123456789ABCDEFGHJKMNPQRSTVWXYZ"};
constexpr auto kReferenceLength = 8U;
constexpr auto kBitsPerCharacter = 5U;

// The finaliser of SplitMix64.
std::uint64_t avalanche(std::uint64_t x) {
  x = (x ^ x >> 30U) * 0xBF58476D1CE4E5B9ULL;
  x = (x ^ x >> 27U) * 0x94D049BB133111EBULL;
  return x ^ x >> 31U;
}

char canonical_character(char c) {
  auto const upper = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  if (upper == 'O') {
    return '0';
  }
  return upper == 'I' || upper == 'L' ? '1' : upper;
}

}  // namespace

// Neither half would do alone: `high` is mostly a time, and the orders of a watch job share `low`.
order_reference reference_of(order_id id) {
  auto const mixed = avalanche(avalanche(id.high) ^ id.low);
  return order_reference{mixed >> (64U - kReferenceLength * kBitsPerCharacter)};
}

std::string to_text(order_reference reference) {
  auto out = std::string{};
  append_text(out, reference);
  return out;
}

void append_text(std::string& out, order_reference reference) {
  for (auto left = kReferenceLength; left > 0; --left) {
    out +=
        kReferenceAlphabet[std::to_underlying(reference) >> (left - 1) * kBitsPerCharacter & 31U];
  }
}

std::optional<order_reference> parse_order_reference(std::string_view text) {
  if (text.size() != kReferenceLength) {
    return std::nullopt;
  }
  auto value = std::uint64_t{0};
  for (auto const c : text) {
    auto const digit = kReferenceAlphabet.find(canonical_character(c));
    if (digit == std::string_view::npos) {
      return std::nullopt;
    }
    value = value << kBitsPerCharacter | digit;
  }
  return order_reference{value};
}

}  // namespace chepiao
