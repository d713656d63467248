#pragma once

#include <map>
#include <memory>

#include <pango/pangocairo.h>

namespace chepiao {

// Puts text on a PDF glyph by glyph. Cairo alone embeds a part of the font's file, and reads all 20
// MB of a Chinese one for each page: 95 ms instead of 5. The text can be searched and copied all
// the same. One thread.
class page_font {
 public:
  page_font() = default;
  page_font(page_font const&) = delete;
  page_font& operator=(page_font const&) = delete;

  // The upper left corner of the layout, in points; `size` is that of its font. Throws
  // std::runtime_error.
  void show(cairo_t*, PangoLayout*, double x, double y, double size);

 private:
  struct let_go {
    void operator()(cairo_font_face_t* face) const { cairo_font_face_destroy(face); }
  };
  using face = std::unique_ptr<cairo_font_face_t, let_go>;
  struct pair {
    face original;  // kept, so that its address stays its own
    face drawn;
  };

  cairo_font_face_t* drawn(PangoFont*);

  std::map<cairo_font_face_t*, pair> faces_;
};

}  // namespace chepiao
