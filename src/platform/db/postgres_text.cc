#include "platform/db/postgres_text.h"

#include "platform/text/utf8.h"

namespace chepiao::postgres {
namespace {

constexpr auto kFirstEscape = char32_t{0x10FE00};
constexpr auto kEscapeStart = std::string_view{"\xF4\x8F"};  // in UTF-8, of all escape characters

bool is_escape(char32_t character) {
  return (character & ~char32_t{0xFF}) == kFirstEscape;
}

}  // namespace

std::optional<std::string> escape_text(std::string_view text) {
  if (!text.contains('\0') && !text.contains(kEscapeStart) && is_utf8(text)) {
    return std::nullopt;
  }
  auto escaped = std::string{};
  while (!text.empty()) {
    auto rest = text;
    auto const character = take_code_point(rest);
    if (character && *character != 0 && !is_escape(*character)) {
      escaped += text.substr(0, text.size() - rest.size());
      text = rest;
    } else {
      auto const byte = static_cast<unsigned char>(text.front());
      escaped += kEscapeStart;
      escaped += static_cast<char>(0xB8U | (byte >> 6U));
      escaped += static_cast<char>(0x80U | (byte & 0x3FU));
      text.remove_prefix(1);
    }
  }
  return escaped;
}

std::optional<std::string> unescape_text(std::string_view text) {
  if (!text.contains(kEscapeStart)) {
    return std::nullopt;
  }
  auto original = std::string{};
  while (!text.empty()) {
    auto rest = text;
    auto const character = take_code_point(rest);
    if (character && is_escape(*character)) {
      original += static_cast<char>(*character & 0xFFU);
      text = rest;
    } else {
      original += text.front();
      text.remove_prefix(1);
    }
  }
  return original;
}

}  // namespace chepiao::postgres
