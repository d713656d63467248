#include "platform/text/base64url.h"

#include <algorithm>
#include <cstdint>

namespace chepiao {
namespace {

constexpr auto kAlphabet =
    std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"};

enum class unused_bits : std::uint8_t { must_be_zero, ignored };

std::optional<std::vector<std::byte>> decode_unpadded(std::string_view text, unused_bits rule) {
  auto out = std::vector<std::byte>{};
  out.reserve(text.size() * 6 / 8);
  auto bits = std::uint32_t{0};
  auto waiting = 0;
  for (auto const c : text) {
    auto const value = kAlphabet.find(c);
    if (value == std::string_view::npos) {
      return std::nullopt;
    }
    bits = bits << 6U | static_cast<std::uint32_t>(value);
    waiting += 6;
    if (waiting >= 8) {
      waiting -= 8;
      out.push_back(static_cast<std::byte>(bits >> waiting & 0xFFU));
    }
  }
  // What is left are the zeros that filled up the last character.
  auto const rest = bits & ((1U << waiting) - 1U);
  return waiting < 6 && (rest == 0 || rule == unused_bits::ignored) ? std::optional{std::move(out)}
                                                                    : std::nullopt;
}

std::optional<std::vector<std::byte>> decode_padded(std::string_view text, unused_bits rule) {
  if (text.size() % 4 != 0 || text.find_first_of("-_") != std::string_view::npos) {
    return std::nullopt;
  }
  auto url = std::string{text.substr(0, text.find_last_not_of('=') + 1)};
  std::ranges::replace(url, '+', '-');
  std::ranges::replace(url, '/', '_');
  return text.size() - url.size() <= 2 ? decode_unpadded(url, rule) : std::nullopt;
}

// With padding. Every email's attachments pass through it.
std::string encode_with(std::span<std::byte const> bytes, std::string_view letters) {
  auto const* const alphabet = letters.data();
  auto text = std::string((bytes.size() + 2) / 3 * 4, '=');
  auto* out = text.data();
  auto const* in = reinterpret_cast<unsigned char const*>(bytes.data());
  auto left = bytes.size();
  for (; left >= 3; left -= 3, in += 3) {
    auto const bits = unsigned{in[0]} << 16U | unsigned{in[1]} << 8U | in[2];
    *out++ = alphabet[bits >> 18U];
    *out++ = alphabet[bits >> 12U & 63U];
    *out++ = alphabet[bits >> 6U & 63U];
    *out++ = alphabet[bits & 63U];
  }
  if (left > 0) {
    auto const bits = unsigned{in[0]} << 16U | (left == 2 ? unsigned{in[1]} << 8U : 0U);
    *out++ = alphabet[bits >> 18U];
    *out++ = alphabet[bits >> 12U & 63U];
    if (left == 2) *out = alphabet[bits >> 6U & 63U];
  }
  return text;
}

}  // namespace

std::string to_base64url(std::span<std::byte const> bytes) {
  auto text = encode_with(bytes, kAlphabet);
  text.resize(((bytes.size() * 8) + 5) / 6);
  return text;
}

std::optional<std::vector<std::byte>> from_base64url(std::string_view text) {
  return decode_unpadded(text, unused_bits::must_be_zero);
}

std::string to_base64(std::span<std::byte const> bytes) {
  return encode_with(bytes, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/");
}

std::optional<std::vector<std::byte>> from_base64(std::string_view text) {
  return decode_padded(text, unused_bits::must_be_zero);
}

std::optional<std::vector<std::byte>> from_base64_lenient(std::string_view text) {
  return decode_padded(text, unused_bits::ignored);
}

}  // namespace chepiao
