#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace chepiao {

// Two lower-case hex digits for each byte.
std::string to_hex(std::span<std::byte const>);

// Decodes hex digits of either case. False unless they fill `out` exactly.
[[nodiscard]] bool from_hex(std::string_view text, std::span<std::byte> out);

}  // namespace chepiao
