#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao {

// RFC 4648, section 5, without padding.
std::string to_base64url(std::span<std::byte const>);
// Nothing for a text with other characters, or one that no bytes give.
std::optional<std::vector<std::byte>> from_base64url(std::string_view);

// Section 4 of it, with padding.
std::string to_base64(std::span<std::byte const>);
std::optional<std::vector<std::byte>> from_base64(std::string_view);
// Also accepts a last character whose unused bits are not zero, so several texts give the same
// bytes.
std::optional<std::vector<std::byte>> from_base64_lenient(std::string_view);

}  // namespace chepiao
