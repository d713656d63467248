#include "platform/text/markup_text.h"

namespace chepiao {

std::string markup_text(std::string_view text, escape_quotes quotes) {
  auto out = std::string{};
  for (auto const c : text) {
    if (c == '&') {
      out += "&amp;";
    } else if (c == '<') {
      out += "&lt;";
    } else if (c == '>') {
      out += "&gt;";
    } else if (c == '"' && quotes != escape_quotes::none) {
      out += "&quot;";
    } else if (c == '\'' && quotes == escape_quotes::both) {
      out += "&#39;";
    } else {
      out += c;
    }
  }
  return out;
}

}  // namespace chepiao
