#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao {

// An Aztec code (ISO/IEC 24778): squares, black or white. It needs no margin.
struct aztec_code {
  std::size_t side = 0;     // in squares
  std::vector<bool> black;  // row by row

  bool is_black(std::size_t row, std::size_t column) const { return black[row * side + column]; }
};

// Throws std::invalid_argument for a text that is too long (some 1,900 bytes).
aztec_code aztec_of(std::string_view text);

// With a white margin of two squares, which screens want.
std::string svg_of(aztec_code const&, int pixels);

}  // namespace chepiao
