#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>
#include <vector>

#include "platform/render/pdf_file.h"
#include "platform/render/shaped_text.h"

namespace chepiao {

// The one font of a PDF. It holds the glyphs that the document uses, from whichever typeface, and
// the text of each, so that it can be searched and copied.
class pdf_font {
 public:
  // Appends the operators that draw the text, for a page whose y grows downwards and which calls
  // this font /F.
  void show(std::string& page, shaped_text const&, double x, double y);
  // Sets the reserved object.
  void write(pdf_file&, std::size_t number) const;

 private:
  std::size_t code_of(placed_glyph const&);
  std::string unicode_map() const;

  // By code, from 1.
  std::vector<shared_shape> shapes_;
  std::vector<std::string> texts_;
  // A glyph has a code for each text that it stands for.
  std::unordered_multimap<glyph_shape const*, std::size_t> codes_;
};

}  // namespace chepiao
