#include "agency/nlu/plain_text.h"

#include <algorithm>

#include "agency/nlu/letters.h"
#include "agency/nlu/number_words.h"
#include "agency/nlu/proposal.h"
#include "agency/nlu/word_list.h"
#include "catalog/timetable/place_keys.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::intents {
namespace {

constexpr auto kWideBlank = std::string_view{"\u3000"};

// U+FF01 to U+FF5E; 0 for others.
char narrow(std::string_view character) {
  if (character.size() != 3 || character[0] != '\xEF') {
    return 0;
  }
  auto const low = static_cast<unsigned>(static_cast<unsigned char>(character[2])) & 0x3FU;
  if (character[1] == '\xBC' && low > 0) {
    return static_cast<char>(0x20U + low);
  }
  return character[1] == '\xBD' && low < 0x1F ? static_cast<char>(0x60U + low) : '\0';
}

// Phone and ID numbers that were dictated digit by digit, in figures.
std::string with_dictated_numbers(std::string_view text) {
  constexpr auto kPhoneDigits = std::size_t{11};
  auto out = std::string{};
  while (!text.empty()) {
    auto digits = std::string{};
    auto at = std::size_t{0};
    for (auto next = read_spoken_digit(text); next.length > 0;
         next = read_spoken_digit(text.substr(at))) {
      digits += std::to_string(next.value);
      at += next.length;
    }
    auto const length = std::max(at, first_length(text));
    out += digits.size() >= kPhoneDigits ? std::string_view{digits} : text.substr(0, length);
    text.remove_prefix(length);
  }
  return out;
}

}  // namespace

std::string plain_text(std::string_view said) {
  auto const whole = repaired_utf8(utf8_prefix(said, kSaidMax));
  auto out = std::string{};
  for (auto rest = std::string_view{whole}; !rest.empty();) {
    auto const character = rest.substr(0, first_length(rest));
    if (auto const sign = narrow(character)) {
      out += sign;
    } else if (character == "\n") {
      out += '\n';
    } else if (character == "’") {
      out += '\'';
    } else if (longest_word(character,
                            "\uFEFF|\uFE0F|\u200B|\u00A0|\u2005|\u200E|\u202F|“|”|「|」|【|】|…") >
                   0 ||
               character == kWideBlank || (character.size() == 1 && character[0] < ' ')) {
      out += ' ';
    } else {
      out += character;
    }
    rest.remove_prefix(character.size());
  }
  return with_dictated_numbers(out);
}

std::string matching_form(std::string_view plain) {
  auto out = lower_case(plain);
  for (auto at = std::size_t{0}; at < plain.size(); at += first_length(plain.substr(at))) {
    if (first_length(plain.substr(at)) != kHanBytes) continue;
    auto const simplified = place_words_of(plain.substr(at, kHanBytes));
    if (simplified.size() == 1 && simplified[0].size() == kHanBytes &&
        first_length(simplified[0]) == kHanBytes) {
      out.replace(at, kHanBytes, simplified[0]);
    }
  }
  return out;
}

code_read spelled_code(std::string_view text) {
  constexpr auto kSigns = std::size_t{6};
  auto out = code_read{};
  auto is_dictated = false;
  auto gaps = std::size_t{0};
  while (out.text.size() < kSigns) {
    auto const is_apart = text.substr(out.length).starts_with(' ');
    auto const rest = text.substr(out.length + (is_apart ? 1 : 0));
    auto const digit = read_spoken_digit(rest);
    if (digit.length == 0 && latin_length(rest) == 0) return {};
    out.text += digit.length > 0 ? std::to_string(digit.value) : upper_case(rest.substr(0, 1));
    out.length = text.size() - rest.size() + std::max<std::size_t>(digit.length, 1);
    is_dictated |= digit.length > 0 && !is_alnum(rest.front());
    gaps += is_apart ? 1 : 0;
  }
  auto const is_office = gaps == 1 && text.substr(3).starts_with(" 0");  // "sha 001"
  auto const is_spelled = is_dictated || is_office || gaps == kSigns - 1;
  // "hx4k2一起" has a code of five.
  auto const is_whole = latin_length(text.substr(out.length)) == 0 &&
                        longest_word(text.substr(out.length), "起|下|个|张|位|等|次|月|号") == 0;
  return is_spelled && is_whole && std::ranges::count_if(out.text, is_letter) > 1 ? out
                                                                                  : code_read{};
}

}  // namespace chepiao::intents
