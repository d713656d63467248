#include "platform/render/page_pen.h"

#include <stdexcept>

#include <cairo-pdf.h>

namespace chepiao {
namespace {

constexpr auto kFont = "Noto Sans CJK SC, Noto Sans, sans-serif";

cairo_status_t append(void* out, unsigned char const* data, unsigned int size) {
  static_cast<std::string*>(out)->append(reinterpret_cast<char const*>(data), size);
  return CAIRO_STATUS_SUCCESS;
}

}  // namespace

page_pen::layout page_pen::laid_out(std::string_view what, text_style style) {
  auto out = layout{pango_cairo_create_layout(cairo_.get()), g_object_unref};
  auto const font = std::unique_ptr<PangoFontDescription, decltype(&pango_font_description_free)>{
      pango_font_description_from_string(kFont), pango_font_description_free};
  pango_font_description_set_absolute_size(font.get(), style.size * PANGO_SCALE);
  pango_font_description_set_weight(font.get(),
                                    style.bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
  pango_layout_set_font_description(out.get(), font.get());
  pango_layout_set_text(out.get(), what.data(), static_cast<int>(what.size()));
  return out;
}

void page_pen::show(layout const& what, double x, double y, text_style style) {
  cairo_set_source_rgb(cairo_.get(), style.grey, style.grey, style.grey);
  font_.show(cairo_.get(), what.get(), x, y, style.size);
}

void page_pen::text(double x, double y, std::string_view what, text_style style, double width) {
  auto const laid = laid_out(what, style);
  if (width > 0) {
    pango_layout_set_width(laid.get(), static_cast<int>(width * PANGO_SCALE));
    pango_layout_set_ellipsize(laid.get(), PANGO_ELLIPSIZE_END);
  }
  show(laid, x, y, style);
}

void page_pen::text_before(double x, double y, std::string_view what, text_style style) {
  auto const laid = laid_out(what, style);
  auto width = 0;
  pango_layout_get_size(laid.get(), &width, nullptr);
  show(laid, x - static_cast<double>(width) / PANGO_SCALE, y, style);
}

void page_pen::frame(double x, double y, double width, double height) {
  cairo_set_source_rgb(cairo_.get(), 0.75, 0.75, 0.75);
  cairo_set_line_width(cairo_.get(), 0.8);
  cairo_rectangle(cairo_.get(), x, y, width, height);
  cairo_stroke(cairo_.get());
}

void page_pen::line(double x, double y, double width) {
  cairo_set_source_rgb(cairo_.get(), 0.75, 0.75, 0.75);
  cairo_set_line_width(cairo_.get(), 0.8);
  cairo_move_to(cairo_.get(), x, y);
  cairo_line_to(cairo_.get(), x + width, y);
  cairo_stroke(cairo_.get());
}

void page_pen::add_square(double x, double y, double side) {
  cairo_rectangle(cairo_.get(), x, y, side, side);
}

void page_pen::fill_squares() {
  cairo_set_source_rgb(cairo_.get(), 0, 0, 0);
  cairo_fill(cairo_.get());
}

void page_pen::next_page() {
  cairo_show_page(cairo_.get());
}

std::string pdf_drawn(char const* title, std::function<void(page_pen&)> const& draw) {
  auto out = std::string{};
  auto const surface = std::unique_ptr<cairo_surface_t, decltype(&cairo_surface_destroy)>{
      cairo_pdf_surface_create_for_stream(append, &out, kPageWidth, kPageHeight),
      cairo_surface_destroy};
  cairo_pdf_surface_set_metadata(surface.get(), CAIRO_PDF_METADATA_TITLE, title);
  {
    auto pen = page_pen{surface.get()};
    draw(pen);
    pen.next_page();
  }
  cairo_surface_finish(surface.get());
  if (cairo_surface_status(surface.get()) != CAIRO_STATUS_SUCCESS) {
    throw std::runtime_error{"a page cannot be drawn"};
  }
  return out;
}

}  // namespace chepiao
