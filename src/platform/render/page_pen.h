#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include <cairo.h>

#include "platform/render/aztec.h"
#include "platform/render/pdf_file.h"
#include "platform/render/pdf_font.h"
#include "platform/render/shaped_text.h"

namespace chepiao {

// A4 in points, 72 to an inch.
inline constexpr auto kPageWidth = 595.0;
inline constexpr auto kPageHeight = 842.0;

struct text_style {
  double size = 10;
  bool bold = false;
  double grey = 0.1;  // 0: black
};

// The room that a text may take, in points.
struct text_room {
  double width = 0;
  double height = 0;
};

// A text that is laid out and measured, but not yet drawn. Its size includes accents that reach
// beyond the line.
struct text_block {
  std::shared_ptr<shaped_text const> shaped;
  double grey = 0;
  double width = 0;
  double height = 0;
};

// Draws on the pages of one PDF. Places are the upper left corner, in points.
class page_pen {
 public:
  // The sink gets the file in pieces, a page at a time.
  explicit page_pen(pdf_file::sink);

  // Cut with an ellipsis where it is wider than `width`.
  void text(double x, double y, std::string_view what, text_style, double width = -1);
  // Ends at `x`.
  void text_before(double x, double y, std::string_view what, text_style);
  // Lays a text out whole: wrapped, and in smaller type where the room requires it.
  text_block fit(std::string_view what, text_style, text_room);
  void text(double x, double y, text_block const&);
  // As large as fits, and centred in the room's height. Returns the width that it took. The
  // pixels must not change while the pen is used.
  double image(double x, double y, cairo_surface_t*, text_room);
  void frame(double x, double y, double width, double height);
  void line(double x, double y, double width);
  // Makes the area a link. `url` is ASCII.
  void link(double x, double y, text_room, std::string_view url);
  void square(double x, double y, double side);  // black
  // As squares, which print sharply at any size.
  void barcode(double x, double y, double side, aztec_code const&);
  void next_page();
  // For this page and the following ones. Call it before anything is drawn on the page.
  void set_page_size(double width, double height);
  // Ends the last page, and the file.
  void finish(std::string_view title);

 private:
  void show(shaped_text const&, double x, double y, double grey);

  pdf_file file_;
  std::size_t const page_tree_ = file_.reserve();
  std::size_t const resources_ = file_.reserve();
  pdf_font font_;
  std::map<cairo_surface_t*, std::size_t> images_;  // their objects
  std::string page_references_;
  std::size_t page_count_ = 0;
  std::string page_;   // its operators so far
  std::string links_;  // and its annotations
  double width_ = kPageWidth;
  double height_ = kPageHeight;
};

// A PDF of at least one page. Texts are set with what fonts the machine has: fonts-noto-cjk and
// fonts-noto-core cover the major scripts. Throws std::runtime_error.
std::string pdf_drawn(std::string_view title, std::function<void(page_pen&)> const& draw);

}  // namespace chepiao
