#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "platform/text/ascii.h"

// Character classes of RFC 9110, on bytes.

namespace chepiao::http {

constexpr auto kTokenChars = [] {
  auto table = std::array<bool, 256>{};
  for (auto const c : std::string_view{"0123456789abcdefghijklmnopqrstuvwxyz"
                                       "ABCDEFGHIJKLMNOPQRSTUVWXYZ!#$%&'*+-.^_`|~"}) {
    table[static_cast<unsigned char>(c)] = true;
  }
  return table;
}();

constexpr bool is_token_char(char c) {
  return kTokenChars[static_cast<unsigned char>(c)];
}

constexpr auto kControls = [] {
  auto table = std::array<bool, 256>{};
  for (auto byte = std::size_t{0}; byte < table.size(); ++byte) {
    table[byte] = (byte < 0x20 && byte != '\t') || byte == 0x7F;
  }
  return table;
}();

// Controls without the tab: NUL, CR, LF and the rest. Bytes beyond ASCII are not controls.
constexpr bool is_control(char c) {
  return kControls[static_cast<unsigned char>(c)];
}

// Without the optional white space around a field value.
constexpr std::string_view trimmed(std::string_view text) {
  return trim(text, kSpaceOrTab);
}

}  // namespace chepiao::http
