#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace chepiao::channels {

// At most so many bytes of UTF-8: cut between two characters, and ended by an ellipsis.
std::string shortened(std::string_view, std::size_t bytes_max);

inline std::span<std::byte const> bytes_of(std::string_view text) {
  return std::as_bytes(std::span{text});
}

}  // namespace chepiao::channels
