#include <algorithm>
#include <fstream>
#include <stdexcept>
#include <string>

#include <fmt/format.h>

#include "platform/render/cell_text.h"
#include "platform/render/column_width.h"
#include "platform/render/formats.h"
#include "platform/render/page_pen.h"
#include "platform/render/png_image.h"

namespace chepiao::sheets {
namespace {

// A4 across.
constexpr auto kWidth = kPageHeight;
constexpr auto kHeight = kPageWidth;
constexpr auto kMargin = 36.0;
constexpr auto kHeadHeight = 32.0;   // title and period
constexpr auto kTitleWidth = 560.0;  // the page number stands beside
constexpr auto kLineHeight = 14.0;
constexpr auto kGap = 6.0;        // between columns
constexpr auto kSizeMost = 8.5;   // of letters
constexpr auto kDigit = 0.56;     // how wide a digit is, for its size
constexpr auto kPercentSign = 1;  // wider than a digit
constexpr auto kLogoRoom = text_room{.width = 120, .height = 22};
constexpr auto kSmall = text_style{.size = 8.5, .grey = 0.4};

class pages {
 public:
  pages(table const& t, page_pen& pen) : of_{t}, pen_{pen}, logo_{decode_png(t.logo_png)} {
    auto digits = 0;
    for (auto const& each : t.columns) {
      digits += width_of(each);
    }
    auto const gaps = kGap * static_cast<double>(t.columns.size() - 1);
    digit_ = (kWidth - 2 * kMargin - gaps) / digits;
    size_ = std::min(kSizeMost, digit_ / kDigit);
    begin();
  }

  void add(row const& cells, bool is_strong = false) {
    if (y_ + kLineHeight > kHeight - kMargin) {
      pen_.next_page();
      begin();
    }
    auto x = kMargin;
    for (auto i = std::size_t{0}; i < cells.size(); ++i) {
      auto const& in = of_.columns[i];
      auto const text = text_of(cells[i], in, of_.utc_offset);
      if (std::holds_alternative<std::int64_t>(cells[i])) {
        add_number(x + width(in), text, width(in), is_strong);
      } else if (!text.empty()) {
        pen_.text(x, y_, text, {.size = size_, .bold = is_strong}, width(in));
      }
      x += width(in) + kGap;
    }
    y_ += kLineHeight;
  }

  void add_sums(row const& cells) {
    pen_.line(kMargin, y_ - 1, kWidth - 2 * kMargin);
    add(cells, true);
  }

 private:
  double width(column const& c) const { return digit_ * width_of(c); }

  // Never cut: one that is too long is written smaller.
  void add_number(double right, std::string const& text, double room, bool is_strong) {
    auto const digits = static_cast<double>(text.size() + kPercentSign);
    auto const size = std::min(size_, room / (digits * kDigit));
    pen_.text_before(right, y_ + (size_ - size), text, {.size = size, .bold = is_strong});
  }

  // Returns the height that it took.
  double add_letterhead() {
    if (of_.company.empty()) {
      return 0;
    }
    auto const indent =
        logo_ ? pen_.image(kMargin, kMargin - 10, logo_.get(), kLogoRoom) + kGap : 0;
    pen_.text(kMargin + indent, kMargin - 7, text_of(of_.company, {}, {}), {.size = 11},
              kTitleWidth);
    return kLogoRoom.height + kGap;
  }

  void begin() {
    ++number_;
    auto const top = kMargin + add_letterhead();
    pen_.text(kMargin, top - 8, text_of(of_.title, {}, {}), {.size = 14, .bold = true},
              kTitleWidth);
    pen_.text(kMargin, top + 13, period_line(of_), kSmall, kTitleWidth);
    auto const page = of_.speaks == language::zh ? fmt::format("第 {} 页", number_)
                                                 : fmt::format("Page {}", number_);
    pen_.text_before(kWidth - kMargin, kMargin, page, kSmall);
    y_ = top + kHeadHeight;
    auto x = kMargin;
    for (auto const& each : of_.columns) {
      add_name(x, each);
      x += width(each) + kGap;
    }
    y_ += kLineHeight;
    pen_.line(kMargin, y_, kWidth - 2 * kMargin);
    y_ += 4;
  }

  void add_name(double x, column const& c) {
    auto const name = text_of(c.name, {}, {});
    auto const is_number = c.is == kind::count || c.is == kind::money || c.is == kind::percent;
    auto const style = text_style{.size = size_, .bold = true};
    if (is_number) {
      pen_.text_before(x + width(c), y_, name, style);
    } else {
      pen_.text(x, y_, name, style, width(c));
    }
  }

  table const& of_;
  page_pen& pen_;
  cairo_image logo_;
  double digit_ = 0;
  double size_ = 0;
  double y_ = 0;
  int number_ = 0;
};

void draw(table const& t, tally& rows, page_pen& pen) {
  auto out = pages{t, pen};
  while (auto const* const cells = rows.next()) {
    out.add(*cells);
  }
  if (rows.has_sums()) {
    out.add_sums(rows.sums());
  }
}

}  // namespace

void write_pdf(table const& t, tally& rows, std::filesystem::path const& file) {
  auto out = std::ofstream{file, std::ios::binary};
  auto pen = page_pen{[&](std::string_view bytes) { out << bytes; }};
  pen.set_page_size(kWidth, kHeight);
  draw(t, rows, pen);
  pen.finish(text_of(t.title, {}, {}));
  out.close();
  if (!out) {
    throw std::runtime_error{"a page cannot be written"};
  }
}

}  // namespace chepiao::sheets
