#include "platform/render/qr_code.h"

#include <memory>
#include <new>
#include <stdexcept>
#include <system_error>

#include <cairo.h>
#include <fmt/format.h>
#include <qrencode.h>

namespace chepiao {
namespace {

constexpr int kQuietModules = 4;

struct code_free {
  void operator()(QRcode* code) const { QRcode_free(code); }
};

struct surface_free {
  void operator()(cairo_surface_t* surface) const { cairo_surface_destroy(surface); }
};

bool is_dark(QRcode const& code, int x, int y) {
  return (code.data[y * code.width + x] & 1U) != 0;
}

// Neighbouring dark modules of a row become one stroke.
void append_row(std::string& out, QRcode const& code, int y) {
  for (auto x = 0; x < code.width; ++x) {
    if (!is_dark(code, x, y)) {
      continue;
    }
    auto const begin = x;
    while (x + 1 < code.width && is_dark(code, x + 1, y)) {
      ++x;
    }
    auto const wide = x - begin + 1;
    out += fmt::format("M{} {}h{}v1h-{}z", begin + kQuietModules, y + kQuietModules, wide, wide);
  }
}

using qr_modules = std::unique_ptr<QRcode, code_free>;

qr_modules encoded(std::string_view text) {
  auto code = qr_modules{QRcode_encodeString8bit(std::string{text}.c_str(), 0, QR_ECLEVEL_M)};
  if (!code) {
    throw std::system_error{errno, std::generic_category(), "QR code"};
  }
  return code;
}

}  // namespace

std::string qr_svg(std::string_view text, int side) {
  auto const code = encoded(text);
  auto const modules = code->width + 2 * kQuietModules;
  auto out = fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{0}\" viewBox=\"0 0 {1} "
      "{1}\" "
      "shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M0 0h{1}v{1}H0z\"/><path d=\"",
      side, modules);
  for (auto y = 0; y < code->width; ++y) {
    append_row(out, *code, y);
  }
  out += "\"/></svg>\n";
  return out;
}

std::string qr_png(std::string_view text, int dots) {
  auto const code = encoded(text);
  auto const side = (code->width + 2 * kQuietModules) * dots;
  auto const picture = std::unique_ptr<cairo_surface_t, surface_free>{
      cairo_image_surface_create(CAIRO_FORMAT_A8, side, side)};
  auto* const pixels = cairo_image_surface_get_data(picture.get());
  if (pixels == nullptr) {
    throw std::bad_alloc{};
  }
  auto const stride = cairo_image_surface_get_stride(picture.get());
  cairo_surface_flush(picture.get());
  for (auto y = 0; y < side; ++y) {
    for (auto x = 0; x < side; ++x) {
      auto const column = x / dots - kQuietModules;
      auto const row = y / dots - kQuietModules;
      auto const is_inside = column >= 0 && row >= 0 && column < code->width && row < code->width;
      pixels[y * stride + x] = is_inside && is_dark(*code, column, row) ? 0 : 255;
    }
  }
  cairo_surface_mark_dirty(picture.get());
  auto out = std::string{};
  auto const written = cairo_surface_write_to_png_stream(
      picture.get(),
      [](void* to, unsigned char const* bytes, unsigned int size) {
        static_cast<std::string*>(to)->append(reinterpret_cast<char const*>(bytes), size);
        return CAIRO_STATUS_SUCCESS;
      },
      &out);
  if (written != CAIRO_STATUS_SUCCESS) {
    throw std::runtime_error{"cannot write the QR code as PNG"};
  }
  return out;
}

}  // namespace chepiao
