#include "platform/render/page_font.h"

#include <stdexcept>
#include <vector>

namespace chepiao {
namespace {

constexpr auto kUnitsPerEm = 1000.0;  // outlines are rounded to 64ths of a unit
constexpr auto kFacesMax = std::size_t{64};

cairo_user_data_key_t const kOriginal{};

cairo_scaled_font_t* original_of(cairo_scaled_font_t* drawn) {
  return static_cast<cairo_scaled_font_t*>(
      cairo_font_face_get_user_data(cairo_scaled_font_get_font_face(drawn), &kOriginal));
}

cairo_status_t draw_glyph(cairo_scaled_font_t* font,
                          unsigned long index,
                          cairo_t* on,
                          cairo_text_extents_t* size) {
  auto* const original = original_of(font);
  auto const glyph = cairo_glyph_t{.index = index, .x = 0, .y = 0};
  auto measured = cairo_text_extents_t{};
  cairo_scaled_font_glyph_extents(original, &glyph, 1, &measured);
  size->x_advance = measured.x_advance / kUnitsPerEm;
  cairo_scale(on, 1 / kUnitsPerEm, 1 / kUnitsPerEm);
  cairo_set_scaled_font(on, original);
  cairo_glyph_path(on, &glyph, 1);
  cairo_fill(on);
  return CAIRO_STATUS_SUCCESS;
}

cairo_scaled_font_t* at_full_size(cairo_font_face_t* face) {
  auto size = cairo_matrix_t{};
  auto as_is = cairo_matrix_t{};
  cairo_matrix_init_scale(&size, kUnitsPerEm, kUnitsPerEm);
  cairo_matrix_init_identity(&as_is);
  auto const plain = std::unique_ptr<cairo_font_options_t, decltype(&cairo_font_options_destroy)>{
      cairo_font_options_create(), cairo_font_options_destroy};
  cairo_font_options_set_hint_style(plain.get(), CAIRO_HINT_STYLE_NONE);
  cairo_font_options_set_hint_metrics(plain.get(), CAIRO_HINT_METRICS_OFF);
  return cairo_scaled_font_create(face, &size, &as_is, plain.get());
}

constexpr double points(int pango_units) {
  return static_cast<double>(pango_units) / PANGO_SCALE;
}

struct placed_run {
  std::vector<cairo_glyph_t> glyphs;
  std::vector<cairo_text_cluster_t> clusters;  // which bytes each glyph stands for
  cairo_text_cluster_flags_t order{};
};

// Clusters follow the text, glyphs go from left to right: for Arabic names these are opposites.
placed_run placed(PangoGlyphItem const& run, double x, double y) {
  auto const& set = *run.glyphs;
  auto out = placed_run{};
  for (auto i = 0; i < set.num_glyphs; ++i) {
    auto const& g = set.glyphs[i];
    // A character that no font has is drawn as the font's empty box. One that shows nothing gets no
    // glyph: PDF readers split the word there when it is copied.
    if (g.glyph != PANGO_GLYPH_EMPTY) {
      out.glyphs.push_back({.index = (g.glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0 ? 0 : g.glyph,
                            .x = x + points(g.geometry.x_offset),
                            .y = y + points(g.geometry.y_offset)});
    }
    x += points(g.geometry.width);
  }
  auto const backward = run.item->analysis.level % 2 != 0;
  out.order = backward ? CAIRO_TEXT_CLUSTER_FLAG_BACKWARD : cairo_text_cluster_flags_t{};
  auto const position_of = [&](int i) { return backward ? set.num_glyphs - 1 - i : i; };
  auto const start_of = [&](int i) { return set.log_clusters[position_of(i)]; };
  for (auto i = 0; i < set.num_glyphs;) {
    auto const begin = i;
    auto shown = 0;
    while (i < set.num_glyphs && start_of(i) == start_of(begin)) {
      shown += set.glyphs[position_of(i)].glyph != PANGO_GLYPH_EMPTY ? 1 : 0;
      ++i;
    }
    auto const end = i < set.num_glyphs ? start_of(i) : run.item->length;
    out.clusters.push_back({.num_bytes = end - start_of(begin), .num_glyphs = shown});
  }
  return out;
}

}  // namespace

cairo_font_face_t* page_font::drawn(PangoFont* font) {
  auto* const scaled = pango_cairo_font_get_scaled_font(PANGO_CAIRO_FONT(font));
  if (scaled == nullptr) {
    throw std::runtime_error{"a font cannot be read"};
  }
  auto* const original = cairo_scaled_font_get_font_face(scaled);
  if (auto const known = faces_.find(original); known != faces_.end()) {
    return known->second.drawn.get();
  }
  if (faces_.size() >= kFacesMax) {
    faces_.clear();
  }
  auto made = face{cairo_user_font_face_create()};
  cairo_user_font_face_set_render_glyph_func(made.get(), draw_glyph);
  cairo_font_face_set_user_data(made.get(), &kOriginal, at_full_size(original), [](void* kept) {
    cairo_scaled_font_destroy(static_cast<cairo_scaled_font_t*>(kept));
  });
  auto* const out = made.get();
  faces_.emplace(original, pair{face{cairo_font_face_reference(original)}, std::move(made)});
  return out;
}

void page_font::show(cairo_t* on, PangoLayout* layout, double x, double y, double size) {
  auto const at = std::unique_ptr<PangoLayoutIter, decltype(&pango_layout_iter_free)>{
      pango_layout_get_iter(layout), pango_layout_iter_free};
  do {
    auto const* const run = pango_layout_iter_get_run_readonly(at.get());
    if (run == nullptr) {
      continue;  // the end of a line
    }
    auto where = PangoRectangle{};
    pango_layout_iter_get_run_extents(at.get(), nullptr, &where);
    auto const set =
        placed(*run, x + points(where.x), y + points(pango_layout_iter_get_baseline(at.get())));
    if (set.glyphs.empty()) {
      continue;
    }
    cairo_set_font_face(on, drawn(run->item->analysis.font));
    cairo_set_font_size(on, size);
    cairo_show_text_glyphs(on, pango_layout_get_text(layout) + run->item->offset, run->item->length,
                           set.glyphs.data(), static_cast<int>(set.glyphs.size()),
                           set.clusters.data(), static_cast<int>(set.clusters.size()), set.order);
  } while (pango_layout_iter_next_run(at.get()) != 0);
}

}  // namespace chepiao
