#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

// UTF-8 decoding, validation and truncation. Overlong forms and surrogates are malformed.

namespace chepiao {

// True for each byte of a character except its first.
constexpr bool is_utf8_continuation(char c) {
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

// Removes the first code point and returns it. Leaves an empty or malformed text unchanged.
std::optional<char32_t> take_code_point(std::string_view& text);

bool is_utf8(std::string_view);

// The text with each malformed byte replaced by U+FFFD.
std::string repaired_utf8(std::string_view);

// The longest prefix of at most `bytes_max` bytes that does not split a character.
std::string_view utf8_prefix(std::string_view, std::size_t bytes_max);

// Like utf8_prefix, but a text that was cut ends with an ellipsis, which counts towards the limit.
std::string shortened(std::string_view, std::size_t bytes_max);

}  // namespace chepiao
