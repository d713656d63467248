#include "platform/text/utf8.h"

#include <cstdint>
#include <cstring>

namespace chepiao {
namespace {

struct lead_byte {
  std::size_t size = 0;  // of the whole sequence; 0 if no sequence starts with this byte
  char32_t bits = 0;
  char32_t least = 0;  // smaller code points have a shorter form
};

lead_byte classify_lead(unsigned char byte) {
  if (byte < 0x80) {
    return {1, byte, 0};
  }
  if (byte >= 0xC2 && byte < 0xE0) {
    return {2, byte & 0x1FU, 0x80};
  }
  if (byte >= 0xE0 && byte < 0xF0) {
    return {3, byte & 0x0FU, 0x800};
  }
  if (byte >= 0xF0 && byte < 0xF5) {
    return {4, byte & 0x07U, 0x1'0000};
  }
  return {};
}

bool starts_with_ascii_word(std::string_view text) {
  auto word = std::uint64_t{0};
  if (text.size() < sizeof word) {
    return false;
  }
  std::memcpy(&word, text.data(), sizeof word);
  return (word & 0x8080'8080'8080'8080U) == 0;
}

}  // namespace

std::optional<char32_t> take_code_point(std::string_view& text) {
  auto const lead = text.empty() ? lead_byte{} : classify_lead(static_cast<unsigned char>(text[0]));
  if (lead.size == 0 || lead.size > text.size()) {
    return std::nullopt;
  }
  auto point = lead.bits;
  for (auto const c : text.substr(1, lead.size - 1)) {
    if (!is_utf8_continuation(c)) {
      return std::nullopt;
    }
    point = (point << 6U) | (static_cast<unsigned char>(c) & 0x3FU);
  }
  auto const is_surrogate = point >= 0xD800 && point <= 0xDFFF;
  if (point < lead.least || point > 0x10'FFFF || is_surrogate) {
    return std::nullopt;
  }
  text.remove_prefix(lead.size);
  return point;
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    if (starts_with_ascii_word(text)) {  // every response body passes through here
      text.remove_prefix(sizeof(std::uint64_t));
    } else if (static_cast<unsigned char>(text.front()) < 0x80) {  // most of every request target
      text.remove_prefix(1);
    } else if (!take_code_point(text)) {
      return false;
    }
  }
  return true;
}

std::string repaired_utf8(std::string_view text) {
  auto out = std::string{};
  while (!text.empty()) {
    auto const before = text;
    if (take_code_point(text)) {
      out += before.substr(0, before.size() - text.size());
    } else {
      out += "\xEF\xBF\xBD";
      text.remove_prefix(1);
    }
  }
  return out;
}

std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max) {
  auto end = bytes_max;
  while (end > 0 && end < text.size() && is_utf8_continuation(text[end])) {
    --end;
  }
  return text.substr(0, end);
}

std::string shortened(std::string_view text, std::size_t bytes_max) {
  constexpr auto kEllipsis = std::string_view{"…"};
  if (text.size() <= bytes_max) {
    return std::string{text};
  }
  if (bytes_max < kEllipsis.size()) {
    return {};
  }
  return std::string{utf8_prefix(text, bytes_max - kEllipsis.size())}.append(kEllipsis);
}

}  // namespace chepiao
