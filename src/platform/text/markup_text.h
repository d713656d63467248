#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace chepiao {

// The quotation marks to escape besides '&', '<' and '>'.
enum class escape_quotes : std::uint8_t { none, double_only, both };

// Escapes text for XML and HTML. The default is safe between tags and in double-quoted attributes.
std::string markup_text(std::string_view, escape_quotes = escape_quotes::double_only);

}  // namespace chepiao
