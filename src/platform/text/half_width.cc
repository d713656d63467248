#include "platform/text/half_width.h"

#include <optional>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

bool is_zero_width(char32_t point) {
  return (point >= 0x200B && point <= 0x200F) || point == 0x2060 || point == 0xFEFF;
}

std::optional<char> ascii_form(char32_t point) {
  if (point >= 0xFF01 && point <= 0xFF5E) {
    return static_cast<char>(point - 0xFF01 + '!');
  }
  if (point == 0xA0 || (point >= 0x2000 && point <= 0x200A) || point == 0x202F || point == 0x3000) {
    return ' ';
  }
  if ((point >= 0x2010 && point <= 0x2015) || point == 0x2212) {
    return '-';
  }
  switch (point) {
    case U'、':
      return ',';
    case U'。':
      return '.';
    case U'∶':
      return ':';
    case U'〜':
      return '~';
    default:
      return std::nullopt;
  }
}

}  // namespace

std::string half_width(std::string_view text) {
  auto out = std::string{};
  out.reserve(text.size());
  while (!text.empty()) {
    auto const before = text;
    auto const is_ascii = static_cast<unsigned char>(text.front()) < 0x80;
    auto const point = is_ascii ? std::nullopt : take_code_point(text);
    if (!point) {
      out += text.front();
      text.remove_prefix(1);
    } else if (auto const ascii = ascii_form(*point)) {
      out += *ascii;
    } else if (!is_zero_width(*point)) {
      out += before.substr(0, before.size() - text.size());
    }
  }
  return out;
}

}  // namespace chepiao
