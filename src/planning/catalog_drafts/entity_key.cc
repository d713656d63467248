#include "planning/catalog_drafts/entity_key.h"

#include <array>
#include <iterator>

#include <fmt/format.h>

#include "platform/text/hex.h"

namespace chepiao {

std::string key_text(entity_key const& key) {
  auto out = std::string{};
  for (auto const& part : key) {
    auto const is_dots = part == "." || part == "..";
    for (auto const c : part) {
      if (is_dots || std::string_view{"/\\~,"}.contains(c) || static_cast<unsigned char>(c) < ' ') {
        fmt::format_to(std::back_inserter(out), "~{:02X}", static_cast<int>(c));
      } else {
        out += c;
      }
    }
    out += ',';
  }
  out.erase(out.find_last_not_of(',') + 1);
  return out.empty() && !key.empty() ? "," : out;
}

std::optional<entity_key> parse_key(std::string_view text, std::size_t parts) {
  auto out = entity_key(parts);
  auto part = std::size_t{0};
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    auto escaped = std::array<std::byte, 1>{};
    if (text[i] == ',' && parts > 1) {
      ++part;
    } else if (part >= parts) {
      return std::nullopt;
    } else if (text[i] == '~' && from_hex(text.substr(i + 1, 2), escaped) &&
               escaped[0] < std::byte{0x80}) {
      out[part] += static_cast<char>(escaped[0]);
      i += 2;
    } else {
      out[part] += text[i];
    }
  }
  return out;
}

}  // namespace chepiao
