#include "platform/render/qr_text.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <memory>
#include <optional>

#include <cairo.h>

namespace chepiao {
namespace {

constexpr auto kFinder = 7;  // modules of the square in a corner
constexpr auto kModulesMin = 21;
constexpr auto kModulesMax = 177;
constexpr auto kQuiet = 2;

struct free_surface {
  void operator()(cairo_surface_t* what) const { cairo_surface_destroy(what); }
};
using surface = std::unique_ptr<cairo_surface_t, free_surface>;

cairo_status_t read_some(void* from, unsigned char* to, unsigned int size) {
  auto& rest = *static_cast<std::span<std::byte const>*>(from);
  if (size > rest.size()) {
    return CAIRO_STATUS_READ_ERROR;
  }
  std::memcpy(to, rest.data(), size);
  rest = rest.subspan(size);
  return CAIRO_STATUS_SUCCESS;
}

// Any PNG, as 32 bits a pixel.
surface pixels_of(std::span<std::byte const> png) {
  auto const read = surface{cairo_image_surface_create_from_png_stream(&read_some, &png)};
  if (cairo_surface_status(read.get()) != CAIRO_STATUS_SUCCESS) {
    return nullptr;
  }
  auto out = surface{cairo_image_surface_create(CAIRO_FORMAT_RGB24,
                                                cairo_image_surface_get_width(read.get()),
                                                cairo_image_surface_get_height(read.get()))};
  auto* const pen = cairo_create(out.get());
  cairo_set_source_rgb(pen, 1, 1, 1);
  cairo_paint(pen);
  cairo_set_source_surface(pen, read.get(), 0, 0);
  cairo_paint(pen);
  cairo_destroy(pen);
  cairo_surface_flush(out.get());
  return out;
}

class code {
 public:
  explicit code(surface picture)
      : picture_{std::move(picture)},
        width_{cairo_image_surface_get_width(picture_.get())},
        height_{cairo_image_surface_get_height(picture_.get())} {}

  // Measures it by its first row of dark pixels: the finders of two corners.
  bool find() {
    for (top_ = 0; top_ < height_; ++top_) {
      left_ = 0;
      while (left_ < width_ && !is_dark_at(left_, top_)) {
        ++left_;
      }
      if (left_ < width_) {
        break;
      }
    }
    if (top_ == height_) {
      return false;
    }
    auto end = left_;
    while (end < width_ && is_dark_at(end, top_)) {
      ++end;
    }
    auto last = width_ - 1;
    while (!is_dark_at(last, top_)) {
      --last;
    }
    module_ = static_cast<double>(end - left_) / kFinder;
    modules_ = static_cast<int>((last - left_ + 1) / module_ + 0.5);
    return module_ >= 1 && modules_ >= kModulesMin && modules_ <= kModulesMax;
  }

  int modules() const { return modules_; }
  bool is_dark(int column, int row) const {
    if (column < 0 || row < 0 || column >= modules_ || row >= modules_) {
      return false;
    }
    auto const at = [this](int place) { return static_cast<int>((place + 0.5) * module_); };
    auto const y = top_ + at(row);
    return y < height_ && is_dark_at(std::min(left_ + at(column), width_ - 1), y);
  }

 private:
  bool is_dark_at(int x, int y) const {
    constexpr auto kHalf = 0x80U;
    auto const* const row =
        cairo_image_surface_get_data(picture_.get()) +
        static_cast<std::ptrdiff_t>(y) * cairo_image_surface_get_stride(picture_.get());
    auto pixel = std::uint32_t{0};
    std::memcpy(&pixel, row + 4 * static_cast<std::ptrdiff_t>(x), sizeof pixel);
    return ((pixel >> 8U) & 0xFFU) < kHalf;
  }

  surface picture_;
  int width_;
  int height_;
  int top_ = 0;
  int left_ = 0;
  double module_ = 0;
  int modules_ = 0;
};

}  // namespace

std::string qr_text(std::span<std::byte const> png) {
  auto picture = pixels_of(png);
  if (!picture) {
    return {};
  }
  auto seen = code{std::move(picture)};
  if (!seen.find()) {
    return {};
  }
  auto out = std::string{};
  for (auto row = -kQuiet; row < seen.modules() + kQuiet; row += 2) {
    out += "\x1b[30;107m";  // black on white, whatever the terminal's colours
    for (auto column = -kQuiet; column < seen.modules() + kQuiet; ++column) {
      auto const upper = seen.is_dark(column, row);
      auto const lower = seen.is_dark(column, row + 1);
      out += upper ? (lower ? "█" : "▀") : (lower ? "▄" : " ");
    }
    out += "\x1b[0m\n";
  }
  return out;
}

}  // namespace chepiao
