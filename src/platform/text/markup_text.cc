#include "platform/text/markup_text.h"

namespace chepiao {

std::string markup_text(std::string_view text) {
  auto out = std::string{};
  for (auto const c : text) {
    switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out += c;
    }
  }
  return out;
}

}  // namespace chepiao
