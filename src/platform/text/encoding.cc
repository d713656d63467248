#include "platform/text/encoding.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <stdexcept>
#include <utility>

#include <unicode/ucnv.h>
#include <unicode/ucnv_cb.h>
#include <unicode/unistr.h>

#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

using namespace std::string_view_literals;

unsigned byte_or_zero(std::string_view bytes, std::size_t at) {
  return at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0U;
}

bool is_ascii_letter(unsigned byte) {
  return is_letter(static_cast<char>(byte));
}

// How well a text reads as UTF-8.
struct utf8_evidence {
  std::size_t characters = 0;  // beyond ASCII
  std::size_t bad_bytes = 0;
  bool has_chinese_word = false;
};

utf8_evidence weigh_utf8(std::string_view bytes) {
  auto out = utf8_evidence{};
  auto chinese_in_a_row = 0;
  auto word_is_valid = true;
  while (!bytes.empty()) {
    auto const point = take_code_point(bytes);
    if (!point) {
      ++out.bad_bytes;
      bytes.remove_prefix(1);
      word_is_valid = false;
    } else if (*point >= 0x80) {
      ++out.characters;
      chinese_in_a_row += *point >= 0x4E00 && *point <= 0x9FFF ? 1 : 0;
    } else {
      out.has_chinese_word = out.has_chinese_word || (word_is_valid && chinese_in_a_row >= 2);
      chinese_in_a_row = 0;
      word_is_valid = true;
    }
  }
  return out;
}

// A few common characters in GB18030 are valid UTF-8 too: 鲁山 reads as "³ɽ". That is likely when
// every character could be one, and some are phonetic signs outside any Latin word.
bool is_utf8_by_accident(std::string_view bytes) {
  auto has_odd_sign = false;
  for (auto at = std::size_t{0}; at < bytes.size(); ++at) {
    auto const lead = byte_or_zero(bytes, at);
    if (lead < 0x80) {
      continue;
    }
    if (lead >= 0xE0 || byte_or_zero(bytes, at + 1) < 0xA1 ||
        is_ascii_letter(byte_or_zero(bytes, at - 1)) ||
        is_ascii_letter(byte_or_zero(bytes, at + 2))) {
      return false;
    }
    has_odd_sign = has_odd_sign || (lead >= 0xC6 && lead <= 0xCD);
    ++at;
  }
  return has_odd_sign;
}

bool is_1252_letter(unsigned byte) {
  return (byte >= 0xC0 && byte != 0xD7 && byte != 0xF7) ||
         "\x8A\x8C\x8E\x9A\x9C\x9E\x9F"sv.contains(static_cast<char>(byte));
}

// Letters, and the quotes, dashes and spaces that touch them.
bool fits_latin_word(unsigned byte) {
  return is_1252_letter(byte) ||
         "\x84\x91\x92\x93\x94\x96\x97\xA0\xAB\xB0\xB4\xB7\xBB"sv.contains(static_cast<char>(byte));
}

// The sequences of a text read as GB18030, by what they look like.
struct legacy_evidence {
  std::size_t common = 0;    // everyday Chinese: GB 2312
  std::size_t rare = 0;      // the rest of GB18030
  std::size_t latin = 0;     // valid, but part of a Latin word: "Zürich" reads as "Z黵ich"
  std::size_t doubtful = 0;  // as likely one as the other
  std::size_t invalid = 0;

  void add_pair(unsigned lead, unsigned trail, unsigned before, unsigned after) {
    auto const touches_letter = is_ascii_letter(before) || is_ascii_letter(after);
    if (trail < 0x80 && fits_latin_word(lead)) {
      ++(touches_letter ? latin : doubtful);
    } else if (fits_latin_word(lead) && fits_latin_word(trail) && touches_letter) {
      auto const within_word = is_ascii_letter(before) && is_ascii_letter(after);
      auto const lower_case_ending = is_lower(static_cast<char>(before)) && lead >= 0xDF;
      ++(within_word || lower_case_ending ? latin : doubtful);
    } else if (trail >= 0xA1 &&
               ((lead >= 0xA1 && lead <= 0xA3) || (lead >= 0xB0 && lead <= 0xF7))) {
      ++common;
    } else {
      ++rare;
    }
  }
};

legacy_evidence weigh_legacy(std::string_view bytes) {
  auto out = legacy_evidence{};
  auto before = 0U;  // the previous character, if it is ASCII
  auto const is_lead = [](unsigned byte) { return byte >= 0x81 && byte <= 0xFE; };
  auto const digit_at = [&](std::size_t at) { return at < bytes.size() && is_digit(bytes[at]); };
  for (auto at = std::size_t{0}; at < bytes.size(); ++at) {
    auto const lead = byte_or_zero(bytes, at);
    if (lead < 0x80) {
      before = lead;
      continue;
    }
    auto const trail = byte_or_zero(bytes, at + 1);
    if (is_lead(lead) && digit_at(at + 1) && is_lead(byte_or_zero(bytes, at + 2)) &&
        digit_at(at + 3)) {
      ++out.rare;
      at += 3;
    } else if (is_lead(lead) && trail >= 0x40 && trail != 0x7F && trail != 0xFF) {
      out.add_pair(lead, trail, before, byte_or_zero(bytes, at + 2));
      ++at;
    } else {
      ++out.invalid;
    }
    before = 0;
  }
  return out;
}

detected_encoding detect_legacy(std::string_view bytes) {
  auto const seen = weigh_legacy(bytes);
  auto const chinese = seen.common + seen.rare;
  auto const western = seen.latin + seen.invalid;
  if (western > chinese || seen.invalid * 10 > chinese + seen.doubtful) {
    return {kWindows1252, western >= 4 * chinese};
  }
  if (chinese == 0) {
    return {kWindows1252, false};
  }
  return {kGb18030, seen.common >= 4 * western && seen.common >= 2 * (seen.rare + seen.doubtful)};
}

// ICU's own callback writes U+001A for some encodings.
void write_replacement(void const*,
                       UConverterToUnicodeArgs* arguments,
                       char const*,
                       std::int32_t,
                       UConverterCallbackReason reason,
                       UErrorCode* status) {
  if (reason <= UCNV_IRREGULAR) {
    *status = U_ZERO_ERROR;
    ucnv_cbToUWriteUChars(arguments, u"\uFFFD", 1, 0, status);
  }
}

}  // namespace

bool is_ascii_text(std::string_view text) {
  auto bits = std::uint64_t{0};
  for (auto word = bits; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
    std::memcpy(&word, text.data(), sizeof word);
    bits |= word;
  }
  for (auto const c : text) {
    bits |= static_cast<unsigned char>(c);
  }
  return (bits & 0x8080'8080'8080'8080U) == 0;
}

std::optional<std::string> encoding_named(std::string_view typed) {
  // GB18030 and Windows-1252 are supersets of the older encodings that people name.
  static constexpr auto kAliases =
      std::to_array<std::pair<char const*, std::string_view>>({{"utf8", kUtf8},
                                                               {"utf8sig", kUtf8},
                                                               {"utf16", kUtf16Le},
                                                               {"utf16le", kUtf16Le},
                                                               {"utf16be", kUtf16Be},
                                                               {"gb18030", kGb18030},
                                                               {"gbk", kGb18030},
                                                               {"gb2312", kGb18030},
                                                               {"cp936", kGb18030},
                                                               {"windows1252", kWindows1252},
                                                               {"cp1252", kWindows1252},
                                                               {"latin1", kWindows1252},
                                                               {"iso88591", kWindows1252}});
  auto const is_name_character = [](char c) { return is_alnum(c) || c == '-' || c == '_'; };
  if (typed.empty() || typed.size() >= UCNV_MAX_CONVERTER_NAME_LENGTH ||
      !std::ranges::all_of(typed, is_name_character)) {
    return std::nullopt;
  }
  auto name = std::string{typed};
  for (auto const& [alias, standard] : kAliases) {
    if (ucnv_compareNames(name.c_str(), alias) == 0) {
      return std::string{standard};
    }
  }
  auto status = U_ZERO_ERROR;
  auto const converter = icu::LocalUConverterPointer{ucnv_open(name.c_str(), &status)};
  return converter.isValid() ? std::optional{std::move(name)} : std::nullopt;
}

std::optional<std::string_view> marked_encoding(std::string_view bytes) {
  static constexpr auto kMarks = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{kUtf8Mark, kUtf8},
       {"\xFF\xFE\0\0"sv, "UTF-32LE"},
       {"\0\0\xFE\xFF"sv, "UTF-32BE"},
       {"\xFF\xFE", kUtf16Le},
       {"\xFE\xFF", kUtf16Be},
       {"\x84\x31\x95\x33", kGb18030}});
  for (auto const& [mark, encoding] : kMarks) {
    if (bytes.starts_with(mark)) {
      return encoding;
    }
  }
  return std::nullopt;
}

std::optional<std::string_view> unmarked_utf16(std::string_view bytes) {
  auto const units = std::min<std::size_t>(bytes.size() / 2, 2048);
  auto little = std::size_t{0};
  auto big = std::size_t{0};
  for (auto i = std::size_t{0}; i < units; ++i) {
    little += bytes[2 * i] != 0 && bytes[2 * i + 1] == 0 ? 1U : 0U;
    big += bytes[2 * i] == 0 && bytes[2 * i + 1] != 0 ? 1U : 0U;
  }
  auto const most = std::max(little, big);
  if (most < 2 || most < units / 8 || most < 4 * std::min(little, big)) {
    return std::nullopt;
  }
  return little > big ? kUtf16Le : kUtf16Be;
}

detected_encoding detect_encoding(std::string_view bytes, bool complete) {
  if (auto const marked = marked_encoding(bytes)) {
    return {*marked};
  }
  if (auto const wide = unmarked_utf16(bytes)) {
    return {*wide};
  }
  if (!complete) {
    // No character of these encodings contains such a byte, so a cut after one is clean.
    auto const cut = bytes.find_last_of("\n\r\t ,");
    if (cut != std::string_view::npos && !is_ascii_text(bytes.substr(0, cut))) {
      bytes = bytes.substr(0, cut);
    }
  }
  if (is_utf8(bytes)) {
    return is_utf8_by_accident(bytes) ? detected_encoding{kGb18030, false} : detected_encoding{};
  }
  auto const as_utf8 = weigh_utf8(bytes);
  if (as_utf8.characters >= 4 * as_utf8.bad_bytes) {
    return {kUtf8};
  }
  auto legacy = detect_legacy(bytes);
  // Parts in UTF-8 mean that two files were joined.
  if (legacy.name == kWindows1252 && as_utf8.characters >= as_utf8.bad_bytes) {
    return {kUtf8, false};
  }
  if (legacy.name == kWindows1252 ? as_utf8.characters > 0 : as_utf8.has_chinese_word) {
    legacy.certain = false;
  }
  return legacy;
}

void text_decoder::closer::operator()(UConverter* converter) const {
  ucnv_close(converter);
}

text_decoder::text_decoder(std::string_view encoding) {
  auto status = U_ZERO_ERROR;
  converter_.reset(ucnv_open(std::string{encoding}.c_str(), &status));
  if (!converter_) {
    throw std::invalid_argument{"unknown encoding " + std::string{encoding}};
  }
  ucnv_setToUCallBack(converter_.get(), write_replacement, nullptr, nullptr, nullptr, &status);
}

void text_decoder::decode(std::string_view bytes, bool last, std::string& out) {
  // Room for all of it, so that no surrogate pair is split.
  auto units = std::u16string(2 * bytes.size() + 16, u'\0');
  auto* target = units.data();
  auto const* source = bytes.empty() ? "" : bytes.data();
  auto status = U_ZERO_ERROR;
  ucnv_toUnicode(converter_.get(), &target, units.data() + units.size(), &source,
                 source + bytes.size(), nullptr, static_cast<UBool>(last), &status);
  if (U_FAILURE(status)) {
    throw std::runtime_error{std::string{"cannot decode text: "} + u_errorName(status)};
  }
  icu::UnicodeString{false, units.data(), static_cast<std::int32_t>(target - units.data())}
      .toUTF8String(out);
}

std::string to_utf8(std::string_view bytes, std::string_view encoding) {
  auto out = std::string{};
  if (encoding == kUtf8 && is_utf8(bytes)) {
    out = bytes;
  } else {
    text_decoder{encoding}.decode(bytes, true, out);
  }
  if (out.starts_with(kUtf8Mark)) {
    out.erase(0, kUtf8Mark.size());
  }
  return out;
}

}  // namespace chepiao
