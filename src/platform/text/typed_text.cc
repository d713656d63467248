#include "platform/text/typed_text.h"

#include <algorithm>

#include <unicode/uchar.h>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kBrailleBlank = UChar32{0x2800};
constexpr auto kProlongedSoundMark = UChar32{0x30FC};  // the dash key of a Japanese keyboard

bool is_ignorable_point(UChar32 c) {
  return u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT) != 0;
}

bool is_blank_point(UChar32 c) {
  return c == '\t' || c == '\r' || c == '\n' || c == kBrailleBlank ||
         u_charType(c) == U_SPACE_SEPARATOR;
}

// Joiners, the Mongolian vowel separator, and marks such as variation selectors.
bool is_spelling_control(UChar32 c) {
  return c == 0x200C || c == 0x200D || c == 0x180E || (U_GET_GC_MASK(c) & U_GC_M_MASK) != 0;
}

// Direction overrides reorder the text around them, and a byte order mark within a text means that
// it was decoded wrongly. Removing them would hide that, so they stay for the caller to refuse.
bool is_suspicious_control(UChar32 c) {
  return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069) || c == 0xFEFF;
}

}  // namespace

std::size_t character_count(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, is_utf8_continuation));
}

std::string compact_number(std::string_view typed) {
  if (std::ranges::all_of(typed, is_alnum) || !is_utf8(typed)) {
    return std::string{typed};
  }
  auto const narrow = half_width(typed);
  auto out = std::string{};
  for (auto rest = std::string_view{narrow}; !rest.empty();) {
    auto const before = rest;
    auto const c = static_cast<UChar32>(*take_code_point(rest));
    if (u_isdigit(c) != 0) {
      out += static_cast<char>('0' + u_charDigitValue(c));
    } else if (!is_blank_point(c) && !is_ignorable_point(c) && c != kProlongedSoundMark &&
               u_hasBinaryProperty(c, UCHAR_DASH) == 0) {
      out += before.substr(0, before.size() - rest.size());
    }
  }
  return out;
}

std::string visible_text(std::string_view typed) {
  auto const is_ascii =
      std::ranges::all_of(typed, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  if (is_ascii) {
    return std::string{trim(typed, kWhitespace)};
  }
  auto out = std::string{};
  auto end = std::size_t{0};  // after the last character that is not blank
  auto shows = false;
  for (auto rest = typed; !rest.empty();) {
    auto const before = rest;
    auto const point = take_code_point(rest);
    if (!point) {
      return std::string{typed};
    }
    auto const c = static_cast<UChar32>(*point);
    auto const is_blank = is_blank_point(c);
    auto const is_ignorable = is_ignorable_point(c);
    auto const is_spelling = is_spelling_control(c);
    if (is_blank ? out.empty() : is_ignorable && !is_spelling && !is_suspicious_control(c)) {
      continue;
    }
    out += before.substr(0, before.size() - rest.size());
    if (!is_blank) {
      end = out.size();
      shows = shows || (!is_ignorable && !is_spelling);
    }
  }
  out.resize(shows ? end : 0);
  return out;
}

}  // namespace chepiao
