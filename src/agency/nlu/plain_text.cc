#include "agency/nlu/plain_text.h"

#include "agency/nlu/letters.h"
#include "agency/nlu/number_words.h"
#include "agency/nlu/proposal.h"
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

}  // namespace

std::string plain_text(std::string_view said) {
  auto const whole = repaired_utf8(utf8_prefix(said, kSaidMax));
  auto out = std::string{};
  for (auto rest = std::string_view{whole}; !rest.empty();) {
    auto const character = rest.substr(0, first_length(rest));
    if (auto const sign = narrow(character)) {
      out += sign;
    } else if (character == kWideBlank || (character.size() == 1 && character[0] < ' ')) {
      out += ' ';
    } else {
      out += character;
    }
    rest.remove_prefix(character.size());
  }
  return out;
}

code_read spelled_code(std::string_view text) {
  constexpr auto kSigns = std::size_t{6};
  auto out = code_read{};
  while (out.text.size() < kSigns) {
    auto const rest = text.substr(out.length);
    auto const number = read_number(rest.substr(0, first_length(rest)));
    if (number.length > 0 && number.value < 10) {
      out.text += static_cast<char>('0' + number.value);
    } else if (!rest.empty() && is_alnum(rest.front())) {
      out.text += upper_case(rest.substr(0, 1));
    } else {
      return {};
    }
    out.length += first_length(rest);
    auto const is_last = out.text.size() == kSigns;
    auto const after = text.substr(out.length);
    if (is_last ? !after.empty() && is_alnum(after.front()) : !after.starts_with(' ')) {
      return {};
    }
    out.length += is_last ? 0 : 1;
  }
  return out;
}

}  // namespace chepiao::intents
