#include "platform/text/text.h"

#include <algorithm>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kWideBlank = std::string_view{"\xE3\x80\x80"};  // U+3000

bool is_printable(char32_t c) {
  auto const is_control = c < 0x20 || (c >= 0x7F && c < 0xA0);
  auto const is_separator = c == 0x2028 || c == 0x2029 || c == 0xFEFF;
  auto const is_direction =
      (c >= 0x200E && c <= 0x200F) || (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
  auto const is_no_character = (c & 0xFFFEU) == 0xFFFEU || (c >= 0xFDD0 && c <= 0xFDEF);
  return !is_control && !is_separator && !is_direction && !is_no_character;
}

}  // namespace

std::optional<std::size_t> printable_length(std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) {
    return text.size();
  }
  auto length = std::size_t{0};
  while (!text.empty()) {
    auto const point = take_code_point(text);
    if (!point || !is_printable(*point)) {
      return std::nullopt;
    }
    ++length;
  }
  return length;
}

std::string_view trimmed(std::string_view text) {
  auto drop = [&](auto starts, auto remove) {
    for (auto const blank : {std::string_view{" "}, kWideBlank}) {
      if (starts(blank)) {
        remove(blank.size());
        return true;
      }
    }
    return false;
  };
  while (
      drop([&](auto b) { return text.starts_with(b); }, [&](auto n) { text.remove_prefix(n); })) {
  }
  while (drop([&](auto b) { return text.ends_with(b); }, [&](auto n) { text.remove_suffix(n); })) {
  }
  return text;
}

}  // namespace chepiao
