#pragma once

#include <algorithm>
#include <string>
#include <string_view>

// ASCII character classes, case and trimming. They ignore the locale and leave other bytes alone,
// so they are safe on UTF-8.

namespace chepiao {

constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
constexpr bool is_upper(char c) {
  return c >= 'A' && c <= 'Z';
}
constexpr bool is_lower(char c) {
  return c >= 'a' && c <= 'z';
}
constexpr bool is_letter(char c) {
  return is_upper(c) || is_lower(c);
}
constexpr bool is_alnum(char c) {
  return is_letter(c) || is_digit(c);
}
constexpr char to_upper(char c) {
  return is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
}
constexpr char to_lower(char c) {
  return is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
}

inline std::string upper_case(std::string_view text) {
  auto out = std::string{text};
  std::ranges::transform(out, out.begin(), to_upper);
  return out;
}

inline std::string lower_case(std::string_view text) {
  auto out = std::string{text};
  std::ranges::transform(out, out.begin(), to_lower);
  return out;
}

constexpr bool equals_ignoring_case(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](char x, char y) { return to_lower(x) == to_lower(y); });
}

// Replaces each control character, DEL included, with a space.
inline std::string blank_controls(std::string_view text) {
  auto out = std::string{text};
  std::ranges::replace_if(
      out, [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }, ' ');
  return out;
}

constexpr auto kSpaceOrTab = std::string_view{" \t"};
constexpr auto kWhitespace = std::string_view{" \t\r\n"};

// Formats disagree about what is blank, so the caller names the characters.
constexpr std::string_view trim_end(std::string_view text, std::string_view blanks) {
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

constexpr std::string_view trim(std::string_view text, std::string_view blanks) {
  return trim_end(text.substr(std::min(text.find_first_not_of(blanks), text.size())), blanks);
}

}  // namespace chepiao
