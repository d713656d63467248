#pragma once

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace chepiao::upstream {

// What stands between the first `begin` and the next `end`; nothing where either is missing.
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

// Cuts off all up to the next `end`, or the whole rest.
inline std::string_view next_part(std::string_view& rest, char end) {
  auto const at = std::min(rest.find(end), rest.size());
  auto const out = rest.substr(0, at);
  rest.remove_prefix(std::min(at + 1, rest.size()));
  return out;
}

// Digits and nothing else.
inline std::optional<int> number_in(std::string_view text) {
  auto out = 0;
  auto const read = std::from_chars(text.data(), text.data() + text.size(), out);
  return read.ec == std::errc{} && read.ptr == text.data() + text.size() && out >= 0
             ? std::optional{out}
             : std::nullopt;
}

}  // namespace chepiao::upstream
