#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "platform/render/cff_font.h"

namespace chepiao {

struct placed_glyph {
  shared_shape shape;
  double x = 0;  // of its origin, in points from the layout's upper left corner
  double y = 0;
  bool is_missing = false;  // no font has the character, so it is an empty box
  // The first glyph of a cluster has its text and its number of glyphs. The others have neither.
  std::string text{};
  std::size_t cluster_size = 0;
};

// A text as Pango has laid it out, with the glyphs of each line from left to right.
struct shaped_text {
  std::vector<placed_glyph> glyphs;
  double size = 0;
  // The text within the layout, with accents that reach beyond the line.
  double left = 0;
  double top = 0;
  double width = 0;
  double height = 0;
};

enum class overflow : std::uint8_t { none, ellipsis, wrap_words, wrap_anywhere };

struct text_request {
  std::string_view text;
  double size = 0;
  bool is_bold = false;
  overflow beyond_width = overflow::none;
  double width = 0;
};

// Each thread remembers its recent texts and glyphs, since most are the same in every document.
// Throws std::runtime_error.
std::shared_ptr<shaped_text const> shape_text(text_request const&);

}  // namespace chepiao
