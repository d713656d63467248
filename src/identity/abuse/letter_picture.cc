#include "identity/abuse/letter_picture.h"

#include <cmath>
#include <memory>
#include <numbers>
#include <stdexcept>

#include <cairo.h>

namespace chepiao {
namespace {

constexpr auto kWidth = 240;
constexpr auto kHeight = 90;
constexpr auto kLetterSize = 50.0;
constexpr auto kMargin = 18.0;

// Evenly between the two.
double between(rng& chance, double low, double high) {
  constexpr auto kSteps = std::uint64_t{1} << 32U;
  return low + (high - low) * static_cast<double>(chance.next_u64() % kSteps) / kSteps;
}

cairo_status_t append(void* out, unsigned char const* data, unsigned int size) {
  static_cast<std::string*>(out)->append(reinterpret_cast<char const*>(data), size);
  return CAIRO_STATUS_SUCCESS;
}

// Moves every point up and down, and to the sides, along two waves.
struct waves {
  explicit waves(rng& chance)
      : across{between(chance, 0, 2 * std::numbers::pi)},
        down{between(chance, 0, 2 * std::numbers::pi)} {}

  void bend(double& x, double& y) const {
    auto const was_x = x;
    x += 3.0 * std::sin(y / 16.0 + down);
    y += 6.0 * std::sin(was_x / 34.0 + across);
  }

  double across;
  double down;
};

void bend_path(cairo_t* cairo, waves const& by) {
  auto const path = std::unique_ptr<cairo_path_t, decltype(&cairo_path_destroy)>{
      cairo_copy_path(cairo), cairo_path_destroy};
  for (auto i = 0; i < path->num_data; i += path->data[i].header.length) {
    for (auto n = 1; n < path->data[i].header.length; ++n) {
      auto& point = path->data[i + n].point;
      by.bend(point.x, point.y);
    }
  }
  cairo_new_path(cairo);
  cairo_append_path(cairo, path.get());
}

void add_letter(cairo_t* cairo, char letter, double middle, rng& chance) {
  char const text[] = {letter, '\0'};
  cairo_set_font_size(cairo, kLetterSize * between(chance, 0.9, 1.12));
  auto size = cairo_text_extents_t{};
  cairo_text_extents(cairo, text, &size);
  cairo_save(cairo);
  cairo_translate(cairo, middle, kHeight / 2.0 + between(chance, -4, 4));
  cairo_rotate(cairo, between(chance, -0.3, 0.3));
  cairo_move_to(cairo, -size.x_bearing - size.width / 2, -size.y_bearing - size.height / 2);
  cairo_text_path(cairo, text);
  cairo_restore(cairo);
}

void cross_out(cairo_t* cairo, rng& chance) {
  for (auto i = 0; i < 3; ++i) {
    cairo_set_line_width(cairo, between(chance, 1.5, 2.5));
    cairo_move_to(cairo, between(chance, 0, 30), between(chance, 15, kHeight - 15));
    cairo_curve_to(cairo, between(chance, 60, 110), between(chance, 0, kHeight),
                   between(chance, 130, 180), between(chance, 0, kHeight),
                   between(chance, kWidth - 30, kWidth), between(chance, 15, kHeight - 15));
    cairo_stroke(cairo);
  }
}

}  // namespace

std::string new_picture_text(rng& chance) {
  auto text = std::string{};
  for (auto i = 0; i < kPictureLength; ++i) {
    text += kPictureLetters[chance.next_u64() % kPictureLetters.size()];
  }
  return text;
}

std::string draw_letters(std::string_view text, rng& chance) {
  auto const surface = std::unique_ptr<cairo_surface_t, decltype(&cairo_surface_destroy)>{
      cairo_image_surface_create(CAIRO_FORMAT_RGB24, kWidth, kHeight), cairo_surface_destroy};
  auto const cairo = std::unique_ptr<cairo_t, decltype(&cairo_destroy)>{cairo_create(surface.get()),
                                                                        cairo_destroy};
  cairo_set_source_rgb(cairo.get(), 0.96, 0.97, 0.98);
  cairo_paint(cairo.get());
  cairo_select_font_face(cairo.get(), "sans-serif", CAIRO_FONT_SLANT_NORMAL,
                         CAIRO_FONT_WEIGHT_BOLD);
  auto const step = (kWidth - 2 * kMargin) / static_cast<double>(text.size());
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    add_letter(cairo.get(), text[i], kMargin + step * (static_cast<double>(i) + 0.5), chance);
  }
  bend_path(cairo.get(), waves{chance});
  cairo_set_source_rgb(cairo.get(), 0.11, 0.2, 0.36);
  cairo_fill(cairo.get());
  cross_out(cairo.get(), chance);
  auto png = std::string{};
  auto const written = cairo_surface_write_to_png_stream(surface.get(), append, &png);
  if (written != CAIRO_STATUS_SUCCESS || cairo_status(cairo.get()) != CAIRO_STATUS_SUCCESS) {
    throw std::runtime_error{"cannot draw a picture of letters"};
  }
  return png;
}

}  // namespace chepiao
