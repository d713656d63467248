#include "catalog/feed/toml_text.h"

#include <fmt/format.h>

namespace chepiao {

std::string toml_string(std::string_view text) {
  auto out = std::string{"\""};
  for (auto const c : text) {
    if (auto const byte = static_cast<unsigned char>(c); byte < 0x20 || byte == 0x7F) {
      out += fmt::format("\\u{:04X}", byte);
    } else {
      out += c == '"' || c == '\\' ? "\\" : "";
      out += c;
    }
  }
  return out + '"';
}

std::string toml_strings(std::span<std::string const> texts) {
  auto out = std::string{"["};
  for (auto const& text : texts) {
    out += (out.size() > 1 ? ", " : "") + toml_string(text);
  }
  return out + ']';
}

}  // namespace chepiao
