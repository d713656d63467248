#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace chepiao::intents {

constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
constexpr bool is_small(char c) {
  return c >= 'a' && c <= 'z';
}
constexpr bool is_capital(char c) {
  return c >= 'A' && c <= 'Z';
}
// A letter or digit of ASCII: what Latin words are made of.
constexpr bool is_latin(char c) {
  return is_digit(c) || is_small(c) || is_capital(c);
}

// Bytes of the first character.
constexpr std::size_t first_length(std::string_view utf8) {
  auto out = std::size_t{1};
  while (out < utf8.size() && (static_cast<unsigned char>(utf8[out]) & 0xC0U) == 0x80U) {
    ++out;
  }
  return std::min(out, utf8.size());
}

// Of letters and digits in front.
constexpr std::size_t latin_length(std::string_view text) {
  auto const* const end = std::ranges::find_if_not(text, is_latin);
  return static_cast<std::size_t>(end - text.begin());
}

// Does the text begin with this word, and not with a longer Latin one?
constexpr bool begins_with_word(std::string_view text, std::string_view word) {
  return text.starts_with(word) &&
         (!is_latin(word.back()) || text.size() == word.size() || !is_latin(text[word.size()]));
}

}  // namespace chepiao::intents
