#include "platform/text/gsm_text.h"

#include <memory>
#include <optional>
#include <stdexcept>

#include <unicode/translit.h>
#include <unicode/uchar.h>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

// With its extension table.
bool is_gsm_character(char32_t c) {
  constexpr auto kBeyondAscii = std::u32string_view{U"£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€"};
  return (c >= ' ' && c <= '~' && c != '`') || c == '\n' || c == '\r' || kBeyondAscii.contains(c);
}

std::optional<std::string> ascii_spelling(char32_t c) {
  // The transliterator lacks the narrow space of French, and has other ideas for the two marks.
  if (u_isUWhiteSpace(static_cast<UChar32>(c)) != 0) return " ";
  if (c == U'·') return "-";
  if (c == U'„') return "\"";
  thread_local auto const latin = [] {
    auto status = U_ZERO_ERROR;
    auto made = std::unique_ptr<icu::Transliterator>{
        icu::Transliterator::createInstance("Latin-ASCII", UTRANS_FORWARD, status)};
    if (U_FAILURE(status)) {
      throw std::runtime_error{std::string{"loading Latin-ASCII: "} + u_errorName(status)};
    }
    return made;
  }();
  auto text = icu::UnicodeString{static_cast<UChar32>(c)};
  latin->transliterate(text);
  for (auto i = 0; i < text.length(); ++i) {
    if (!is_gsm_character(text[i])) return std::nullopt;
  }
  auto out = std::string{};
  text.toUTF8String(out);
  return out;
}

}  // namespace

std::string gsm_text(std::string_view text) {
  auto out = std::string{};
  auto is_in_link = false;
  for (auto rest = text; !rest.empty();) {
    auto const before = rest;
    auto const c = take_code_point(rest);
    if (!c) return std::string{text};
    is_in_link = before.starts_with("://") || (is_in_link && *c > ' ');
    if (is_gsm_character(*c)) {
      out += before.substr(0, before.size() - rest.size());
    } else if (auto const plain = is_in_link ? std::nullopt : ascii_spelling(*c)) {
      out += *plain;
    } else {
      return std::string{text};
    }
  }
  return out;
}

}  // namespace chepiao
