#include "platform/render/page_pen.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <new>
#include <utility>

#include <fmt/compile.h>
#include <fmt/format.h>

#include "platform/render/png_image.h"

namespace chepiao {
namespace {

constexpr auto kShrinkStep = 0.92;
constexpr auto kWholeWordScaleMin = 0.7;  // below this a word is split rather than shrunk further
constexpr auto kFontSizeMin = 1.0;
constexpr auto kThinGreyStroke = "0.75 G 0.8 w";

text_block wrapped(std::string_view what, text_style style, double width, overflow mode) {
  auto const shaped = shape_text({what, style.size, style.bold, mode, width});
  return {.shaped = shaped, .grey = style.grey, .width = shaped->width, .height = shaped->height};
}

// On white, as the page is.
std::size_t add_image(pdf_file& file, cairo_surface_t* pixels) {
  auto const width = cairo_image_surface_get_width(pixels);
  auto const height = cairo_image_surface_get_height(pixels);
  auto const flat = cairo_image{cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height),
                                cairo_surface_destroy};
  auto const painter =
      std::unique_ptr<cairo_t, decltype(&cairo_destroy)>{cairo_create(flat.get()), cairo_destroy};
  cairo_set_source_rgb(painter.get(), 1, 1, 1);
  cairo_paint(painter.get());
  cairo_set_source_surface(painter.get(), pixels, 0, 0);
  cairo_paint(painter.get());
  cairo_surface_flush(flat.get());
  auto const* row = cairo_image_surface_get_data(flat.get());
  if (row == nullptr) throw std::bad_alloc{};
  auto samples = std::string{};
  for (auto y = 0; y < height; ++y, row += cairo_image_surface_get_stride(flat.get())) {
    for (auto x = std::size_t{0}; std::cmp_less(x, width); ++x) {
      auto pixel = std::uint32_t{};
      std::memcpy(&pixel, row + (x * sizeof pixel), sizeof pixel);
      for (auto const shift : {16U, 8U, 0U}) samples += static_cast<char>(pixel >> shift);
    }
  }
  return file.add_compressed(
      fmt::format("/Subtype/Image/Width {}/Height {}/ColorSpace/DeviceRGB/BitsPerComponent 8",
                  width, height),
      samples);
}

}  // namespace

page_pen::page_pen(pdf_file::sink to) : file_{std::move(to)} {}

void page_pen::show(shaped_text const& what, double x, double y, double grey) {
  fmt::format_to(std::back_inserter(page_), "{:.2f} g ", grey);
  font_.show(page_, what, x, y);
}

void page_pen::text(double x, double y, std::string_view what, text_style style, double width) {
  auto const mode = width > 0 ? overflow::ellipsis : overflow::none;
  show(*shape_text({what, style.size, style.bold, mode, width}), x, y, style.grey);
}

void page_pen::text_before(double x, double y, std::string_view what, text_style style) {
  auto const shaped = shape_text({what, style.size, style.bold});
  show(*shaped, x - shaped->width, y, style.grey);
}

text_block page_pen::fit(std::string_view what, text_style style, text_room room) {
  auto const full_size = style.size;
  auto const fits = [&](text_block const& block) {
    return block.width <= room.width && block.height <= room.height;
  };
  while (style.size >= full_size * kWholeWordScaleMin) {
    if (auto block = wrapped(what, style, room.width, overflow::wrap_words); fits(block)) {
      return block;
    }
    style.size *= kShrinkStep;
  }
  while (true) {
    auto block = wrapped(what, style, room.width, overflow::wrap_anywhere);
    if (fits(block) || style.size < kFontSizeMin) {
      return block;
    }
    style.size *= kShrinkStep;
  }
}

void page_pen::text(double x, double y, text_block const& block) {
  show(*block.shaped, x - block.shaped->left, y - block.shaped->top, block.grey);
}

double page_pen::image(double x, double y, cairo_surface_t* pixels, text_room room) {
  auto const columns = cairo_image_surface_get_width(pixels);
  auto const rows = cairo_image_surface_get_height(pixels);
  auto const scale = std::min(room.width / columns, room.height / rows);
  if (!images_.contains(pixels)) images_.emplace(pixels, add_image(file_, pixels));
  page_ +=
      fmt::format("q {:.2f} 0 0 {:.2f} {:.2f} {:.2f} cm/I{} Do Q\n", columns * scale, -rows * scale,
                  x, y + ((room.height + (rows * scale)) / 2), images_.at(pixels));
  return columns * scale;
}

void page_pen::frame(double x, double y, double width, double height) {
  page_ +=
      fmt::format("{} {:.2f} {:.2f} {:.2f} {:.2f} re S\n", kThinGreyStroke, x, y, width, height);
}

void page_pen::line(double x, double y, double width) {
  page_ +=
      fmt::format("{0} {1:.2f} {2:.2f} m {3:.2f} {2:.2f} l S\n", kThinGreyStroke, x, y, x + width);
}

void page_pen::square(double x, double y, double side) {
  page_ += fmt::format("0 g {0:.2f} {1:.2f} {2:.2f} {2:.2f} re f\n", x, y, side);
}

// One path, so that no reader shows seams between the squares.
void page_pen::barcode(double x, double y, double side, aztec_code const& code) {
  page_ += fmt::format("q 0 g {0:.5f} 0 0 {0:.5f} {1:.2f} {2:.2f} cm\n",
                       side / static_cast<double>(code.side), x, y);
  for (auto row = std::size_t{0}; row < code.side; ++row) {
    for (auto column = std::size_t{0}; column < code.side; ++column) {
      auto const first = column;
      while (column < code.side && code.is_black(row, column)) ++column;
      if (column > first)
        page_ += fmt::format(FMT_COMPILE("{} {} {} 1 re\n"), first, row, column - first);
    }
  }
  page_ += "f Q\n";
}

void page_pen::link(double x, double y, text_room area, std::string_view url) {
  links_ += fmt::format(
      "<</Type/Annot/Subtype/Link/Border[0 0 0]/Rect[{:.2f} {:.2f} {:.2f} {:.2f}]"
      "/A<</S/URI/URI<{:02x}>>>>>",
      x, height_ - y - area.height, x + area.width, height_ - y, fmt::join(url, ""));
}

void page_pen::next_page() {
  auto const content = file_.add_compressed(
      "", fmt::format("1 0 0 -1 0 {:.2f} cm\n{}", height_, std::exchange(page_, {})));
  auto const page = file_.add(fmt::format(
      "<</Type/Page/Parent {} 0 R/MediaBox[0 0 {:.2f} {:.2f}]/Resources {} 0 R/Contents {} 0 R{}>>",
      page_tree_, width_, height_, resources_, content,
      links_.empty() ? "" : "/Annots[" + std::exchange(links_, {}) + "]"));
  page_references_ += fmt::format("{} 0 R ", page);
  ++page_count_;
}

void page_pen::set_page_size(double width, double height) {
  width_ = width;
  height_ = height;
}

void page_pen::finish(std::string_view title) {
  next_page();
  auto const font = file_.reserve();
  font_.write(file_, font);
  auto images = std::string{};
  for (auto const& [pixels, number] : images_) {
    images += fmt::format("/I{0} {0} 0 R", number);
  }
  file_.set(resources_, fmt::format("<</Font<</F {} 0 R>>/XObject<<{}>>>>", font, images));
  file_.set(page_tree_,
            fmt::format("<</Type/Pages/Kids[{}]/Count {}>>", page_references_, page_count_));
  file_.finish(page_tree_, title);
}

std::string pdf_drawn(std::string_view title, std::function<void(page_pen&)> const& draw) {
  auto out = std::string{};
  auto pen = page_pen{[&](std::string_view bytes) { out += bytes; }};
  draw(pen);
  pen.finish(title);
  return out;
}

}  // namespace chepiao
