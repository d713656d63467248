#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::signing {

inline std::span<std::byte const> bytes_of(std::string_view text) {
  return std::as_bytes(std::span{text.data(), text.size()});
}

// Of ASCII letters only.
std::string lower_case(std::string_view);

// RFC 4648, section 4, with padding.
std::string to_base64(std::span<std::byte const>);
std::optional<std::vector<std::byte>> from_base64(std::string_view);

// A JSON string, as short as JSON allows.
std::string json_string(std::string_view);

}  // namespace chepiao::signing
