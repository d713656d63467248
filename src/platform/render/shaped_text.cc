#include "platform/render/shaped_text.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <pango/pangocairo.h>

#include "platform/runtime/lru_table.h"

namespace chepiao {
namespace {

// The usual fallback for Arabic, DejaVu, lacks letters of Urdu and Uyghur, and letters from two
// fonts do not join.
constexpr auto kFont = "Noto Sans CJK SC, Noto Sans, Noto Naskh Arabic, sans-serif";
constexpr auto kTextsKept = std::size_t{512};
constexpr auto kFacesKept = std::size_t{32};
constexpr auto kGlyphsKeptPerFace = std::size_t{4096};

template <auto Release>
struct released_by {
  void operator()(auto* object) const { Release(object); }
};
template <typename Object, auto Release = g_object_unref>
using owned = std::unique_ptr<Object, released_by<Release>>;

owned<cairo_font_options_t, cairo_font_options_destroy> unhinted() {
  auto out = owned<cairo_font_options_t, cairo_font_options_destroy>{cairo_font_options_create()};
  cairo_font_options_set_hint_style(out.get(), CAIRO_HINT_STYLE_NONE);
  cairo_font_options_set_hint_metrics(out.get(), CAIRO_HINT_METRICS_OFF);
  return out;
}

// The outlines of one typeface, for all its sizes.
class face_outlines {
 public:
  explicit face_outlines(PangoFont* font) : font_{static_cast<PangoFont*>(g_object_ref(font))} {
    auto* const scaled = pango_cairo_font_get_scaled_font(PANGO_CAIRO_FONT(font));
    if (scaled == nullptr) throw std::runtime_error{"a font cannot be read"};
    auto const canvas = owned<cairo_surface_t, cairo_surface_destroy>{
        cairo_recording_surface_create(CAIRO_CONTENT_ALPHA, nullptr)};
    tracer_.reset(cairo_create(canvas.get()));
    cairo_set_font_face(tracer_.get(), cairo_scaled_font_get_font_face(scaled));
    cairo_set_font_size(tracer_.get(), kUnitsPerEm);
    cairo_set_font_options(tracer_.get(), unhinted().get());
  }

  shared_shape shape(PangoGlyph index) {
    auto& known = shapes_.use(index);
    if (known) return known;
    auto const glyph = cairo_glyph_t{.index = index, .x = 0, .y = 0};
    auto extents = cairo_text_extents_t{};
    cairo_glyph_extents(tracer_.get(), &glyph, 1, &extents);
    cairo_new_path(tracer_.get());
    cairo_glyph_path(tracer_.get(), &glyph, 1);
    auto const path = owned<cairo_path_t, cairo_path_destroy>{cairo_copy_path(tracer_.get())};
    if (path->status != CAIRO_STATUS_SUCCESS) {
      is_broken = true;
      throw std::runtime_error{"a glyph cannot be read"};
    }
    known = std::make_shared<glyph_shape const>(
        shape_of(*path, static_cast<int>(std::lround(extents.x_advance))));
    return known;
  }

  bool is_broken = false;  // Cairo never recovers from an error

 private:
  owned<PangoFont> font_;  // keeps the address in its key from being used again
  owned<cairo_t, cairo_destroy> tracer_;
  lru_table<PangoGlyph, shared_shape> shapes_{kGlyphsKeptPerFace};
};

// The apostrophe of the Chinese font is as wide as a character, which tears French words apart.
void narrow_apostrophes(PangoAttrList* attributes, std::string_view text) {
  constexpr auto kApostrophe = std::string_view{"’"};
  for (auto at = text.find(kApostrophe); at != std::string_view::npos;
       at = text.find(kApostrophe, at + 1)) {
    auto* const family = pango_attr_family_new("Noto Sans");
    family->start_index = static_cast<guint>(at);
    family->end_index = static_cast<guint>(at + kApostrophe.size());
    pango_attr_list_insert(attributes, family);
  }
}

// Gives each cluster's text to its first glyph. `offsets` has each glyph's position in the text.
// A character that shows nothing belongs to the one before it, or PDF readers would split the word.
void assign_text(std::span<placed_glyph> glyphs,
                 std::span<int const> offsets,
                 std::string_view text) {
  auto const is_backward = offsets.front() > offsets.back();
  for (auto first = std::size_t{0}; first < glyphs.size();) {
    auto next = first;
    while (next < glyphs.size() && offsets[next] == offsets[first]) ++next;
    auto end = text.size();
    if (is_backward ? first > 0 : next < glyphs.size()) {
      end = static_cast<std::size_t>(offsets[is_backward ? first - 1 : next]);
    }
    glyphs[first].text =
        text.substr(0, end).substr(std::min(end, static_cast<std::size_t>(offsets[first])));
    glyphs[first].cluster_size = next - first;
    first = next;
  }
}

class text_shaper {
 public:
  text_shaper() {
    pango_cairo_context_set_font_options(context_.get(), unhinted().get());
    // Positions rounded to whole points make small letters run into each other.
    pango_context_set_round_glyph_positions(context_.get(), FALSE);
  }

  std::shared_ptr<shaped_text const> shape(text_request const& wanted) {
    auto& known =
        texts_.use(fmt::format("{} {:d} {} {} {}", wanted.size, wanted.is_bold,
                               std::to_underlying(wanted.beyond_width), wanted.width, wanted.text));
    if (!known)
      known = std::make_shared<shaped_text const>(read(lay_out(wanted).get(), wanted.size));
    return known;
  }

 private:
  owned<PangoLayout> lay_out(text_request const& wanted) {
    auto out = owned<PangoLayout>{pango_layout_new(context_.get())};
    pango_font_description_set_absolute_size(font_.get(), wanted.size * PANGO_SCALE);
    pango_font_description_set_weight(font_.get(),
                                      wanted.is_bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
    pango_layout_set_font_description(out.get(), font_.get());
    pango_layout_set_text(out.get(), wanted.text.empty() ? "" : wanted.text.data(),
                          static_cast<int>(wanted.text.size()));
    if (wanted.beyond_width != overflow::none) {
      pango_layout_set_width(out.get(), pango_units_from_double(wanted.width));
    }
    if (wanted.beyond_width == overflow::ellipsis) {
      pango_layout_set_ellipsize(out.get(), PANGO_ELLIPSIZE_END);
    } else if (wanted.beyond_width == overflow::wrap_anywhere) {
      pango_layout_set_wrap(out.get(), PANGO_WRAP_WORD_CHAR);
    }
    auto const attributes = owned<PangoAttrList, pango_attr_list_unref>{pango_attr_list_new()};
    // A hyphen at a line break would read as part of a name or number.
    pango_attr_list_insert(attributes.get(), pango_attr_insert_hyphens_new(FALSE));
    narrow_apostrophes(attributes.get(), wanted.text);
    pango_layout_set_attributes(out.get(), attributes.get());
    return out;
  }

  shaped_text read(PangoLayout* layout, double size) {
    auto ink = PangoRectangle{};
    auto lines = PangoRectangle{};
    pango_layout_get_extents(layout, &ink, &lines);
    auto const top = std::min(ink.y, lines.y);
    auto const bottom = std::max(ink.y + ink.height, lines.y + lines.height);
    auto out = shaped_text{.glyphs = {},
                           .size = size,
                           .left = pango_units_to_double(lines.x),
                           .top = pango_units_to_double(top),
                           .width = pango_units_to_double(lines.width),
                           .height = pango_units_to_double(bottom - top)};
    auto const at = owned<PangoLayoutIter, pango_layout_iter_free>{pango_layout_get_iter(layout)};
    for (auto has_run = true; has_run; has_run = pango_layout_iter_next_run(at.get()) != 0) {
      auto const* const run = pango_layout_iter_get_run_readonly(at.get());
      if (run == nullptr) continue;  // the end of a line
      auto where = PangoRectangle{};
      pango_layout_iter_get_run_extents(at.get(), nullptr, &where);
      add_run(out.glyphs, *run, pango_layout_get_text(layout), where.x,
              pango_layout_iter_get_baseline(at.get()));
    }
    return out;
  }

  void add_run(
      std::vector<placed_glyph>& out, PangoGlyphItem const& run, char const* text, int x, int y) {
    auto const first = out.size();
    auto offsets = std::vector<int>{};
    auto& face = face_of(run.item->analysis.font);
    for (auto i = 0; i < run.glyphs->num_glyphs; ++i) {
      auto const& [glyph, geometry, attributes] = run.glyphs->glyphs[i];
      if (glyph != PANGO_GLYPH_EMPTY) {
        auto const is_missing = glyph == 0 || (glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0;
        out.push_back({.shape = face.shape(is_missing ? 0 : glyph),
                       .x = pango_units_to_double(x + geometry.x_offset),
                       .y = pango_units_to_double(y + geometry.y_offset),
                       .is_missing = is_missing});
        offsets.push_back(run.glyphs->log_clusters[i]);
      }
      x += geometry.width;
    }
    if (offsets.empty()) return;
    assign_text(std::span{out}.subspan(first), offsets,
                {text + run.item->offset, static_cast<std::size_t>(run.item->length)});
  }

  // The weight is part of the key, because a bold may be made from the regular's file.
  face_outlines& face_of(PangoFont* font) {
    if (font == nullptr) throw std::runtime_error{"no font is installed"};
    auto const described =
        owned<PangoFontDescription, pango_font_description_free>{pango_font_describe(font)};
    auto& known = faces_.use(
        fmt::format("{} {}", fmt::ptr(hb_font_get_face(pango_font_get_hb_font(font))),
                    static_cast<int>(pango_font_description_get_weight(described.get()))));
    if (!known || known->is_broken) known = std::make_unique<face_outlines>(font);
    return *known;
  }

  owned<PangoContext> context_{pango_font_map_create_context(pango_cairo_font_map_get_default())};
  owned<PangoFontDescription, pango_font_description_free> font_{
      pango_font_description_from_string(kFont)};
  lru_table<std::string, std::unique_ptr<face_outlines>> faces_{kFacesKept};
  lru_table<std::string, std::shared_ptr<shaped_text const>> texts_{kTextsKept};
};

}  // namespace

std::shared_ptr<shaped_text const> shape_text(text_request const& wanted) {
  thread_local auto shaper = text_shaper{};
  return shaper.shape(wanted);
}

}  // namespace chepiao
