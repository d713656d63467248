#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/render/page_pen.h"
#include "retail/documents/paper_size.h"

namespace chepiao {

// A single column of print, such as a receipt. It is measured before it is drawn, so that a page of
// a roll can be as long as its content. All of it is pure black, since thermal printers dither
// grey.
class slip_layout {
 public:
  slip_layout(page_pen&, paper_size);

  // Empty text adds nothing.
  void add_text(std::string_view, double size = 9, bool bold = false);
  void add_centered(std::string_view, double size = 9, bool bold = false);
  // A label at the left edge, and its value at the right.
  void add_pair(std::string_view label, std::string_view value, double size = 9, bool bold = false);
  void add_rule();
  void add_space(double height);
  void add_barcode(std::string content);

  // A4: from `top` on, with new pages as needed. Roll: the present page, which must be empty, gets
  // the size of the slip.
  void draw(double top = 0) const;
  double height() const;

 private:
  struct placed_text {
    double x = 0;
    text_block block;
  };
  struct row {
    double height = 0;
    std::vector<placed_text> texts{};
    bool is_rule = false;
    std::optional<std::string> barcode{};
  };

  text_block fitted(std::string_view, double size, bool bold, double width);
  void draw_row(row const&, double y) const;

  page_pen& pen_;
  paper_size paper_;
  double left_;
  double width_;
  std::vector<row> rows_;
};

}  // namespace chepiao
