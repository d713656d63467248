#include "platform/text/hex.h"

#include <cstdint>

#include "platform/text/scan.h"

namespace chepiao {

std::string to_hex(std::span<std::byte const> bytes) {
  constexpr auto kDigits = std::string_view{"0123456789abcdef"};
  auto text = std::string{};
  text.reserve(bytes.size() * 2);
  for (auto const b : bytes) {
    text += kDigits[std::to_integer<std::size_t>(b) >> 4];
    text += kDigits[std::to_integer<std::size_t>(b) & 15];
  }
  return text;
}

bool from_hex(std::string_view text, std::span<std::byte> out) {
  if (text.size() != 2 * out.size()) {
    return false;
  }
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    auto const value = parse_integer<std::uint8_t>(text.substr(2 * i, 2), 16);
    if (!value) {
      return false;
    }
    out[i] = std::byte{*value};
  }
  return true;
}

}  // namespace chepiao
