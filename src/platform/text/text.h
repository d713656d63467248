#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "platform/text/ascii.h"

namespace chepiao {

// The number of code points; nothing when the text is not UTF-8 or holds what cannot be printed:
// control characters, line separators, marks that turn the direction of writing.
std::optional<std::size_t> printable_length(std::string_view);

// Without blanks (also U+3000) at both ends.
std::string_view trimmed(std::string_view);

}  // namespace chepiao
