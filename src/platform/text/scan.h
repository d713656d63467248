#pragma once

#include <algorithm>
#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

// Small scanners that take fields and integers out of text.

namespace chepiao {

// The text between the first `begin` and the next `end`; empty if either is missing.
inline std::string_view between(std::string_view text,
                                std::string_view begin,
                                std::string_view end) {
  auto const at = text.find(begin);
  if (at == std::string_view::npos) {
    return {};
  }
  text.remove_prefix(at + begin.size());
  auto const length = text.find(end);
  return length == std::string_view::npos ? std::string_view{} : text.substr(0, length);
}

// Removes the first field and its separator from `rest`, and returns the field.
inline std::string_view take_field(std::string_view& rest, char separator) {
  auto const at = std::min(rest.find(separator), rest.size());
  auto const out = rest.substr(0, at);
  rest.remove_prefix(std::min(at + 1, rest.size()));
  return out;
}

// The whole text as an integer: no blanks, no '+', no "0x". Nothing if it does not fit the type.
template <std::integral Integer>
std::optional<Integer> parse_integer(std::string_view text, int base = 10) {
  auto value = Integer{};
  auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  return error == std::errc{} && end == text.data() + text.size() ? std::optional{value}
                                                                  : std::nullopt;
}

inline std::optional<int> parse_non_negative(std::string_view text) {
  auto const value = parse_integer<int>(text);
  return value && *value >= 0 ? value : std::nullopt;
}

}  // namespace chepiao
