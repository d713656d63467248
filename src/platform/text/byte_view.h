#pragma once

#include <cstddef>
#include <span>
#include <string_view>

// Views of text as bytes and of bytes as text. Neither copies: the argument must outlive the view.

namespace chepiao {

inline std::span<std::byte const> bytes_of(std::string_view text) {
  return std::as_bytes(std::span{text});
}

inline std::string_view chars_of(std::span<std::byte const> bytes) {
  return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
}

}  // namespace chepiao
