#pragma once

#include <optional>
#include <string>
#include <string_view>

// A lossless escape for text that SQLite stores and PostgreSQL refuses: NUL and invalid UTF-8. Each
// such byte becomes the private-use character U+10FE00 + byte, and so does each byte of a character
// in that range. Equal texts stay equal, and different ones different.

namespace chepiao::postgres {

// Nothing if the text needs no change.
std::optional<std::string> escape_text(std::string_view);
std::optional<std::string> unescape_text(std::string_view);

}  // namespace chepiao::postgres
