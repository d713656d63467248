#pragma once

#include <memory>
#include <span>
#include <string>

#include <cairo.h>

// The Compact Font Format (Adobe Technical Notes 5176 and 5177), as far as a PDF needs it.

namespace chepiao {

inline constexpr auto kUnitsPerEm = 1000;

// A glyph's outline, ready to go into a font.
struct glyph_shape {
  std::string charstring;
  int advance = 0;
};
using shared_shape = std::shared_ptr<glyph_shape const>;

// The path is in the font's units, with y growing downwards.
glyph_shape shape_of(cairo_path_t const&, int advance);

// A CID-keyed font, in which CID 0 is blank and CID n is `glyphs[n - 1]`. Requires a glyph.
std::string cff_font(std::string const& name, std::span<shared_shape const> glyphs);

}  // namespace chepiao
