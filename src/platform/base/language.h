#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao {

// A language of passengers. The numbers are stored. What exists only in Chinese and English, such
// as output for staff, is English for every language but zh.
enum class language : std::uint8_t { zh, en, de, fr, es };

inline constexpr auto kLanguages = kEnumValues<language>;

// ISO 639-1.
constexpr std::string_view language_code(language of) {
  constexpr auto kCodes = std::to_array<std::string_view>({"zh", "en", "de", "fr", "es"});
  return enum_entry(kCodes, of);
}

// BCP 47, for HTML and mail headers.
constexpr std::string_view language_tag(language of) {
  return of == language::zh ? "zh-CN" : language_code(of);
}

constexpr std::optional<language> parse_language(std::string_view code) {
  for (auto const each : kLanguages) {
    if (language_code(each) == code) return each;
  }
  return std::nullopt;
}

}  // namespace chepiao
