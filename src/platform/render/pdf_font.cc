#include "platform/render/pdf_font.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/compile.h>
#include <fmt/format.h>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kCodeMax = std::size_t{65'534};
constexpr auto kMappedTextBytesMax = std::size_t{256};
constexpr auto kZeroWidthSpace = std::string_view{"\u200B"};

// The glyphs of a text object, as arrays for TJ. A new array begins with each baseline.
class glyph_arrays {
 public:
  glyph_arrays(std::string& out, double size) : out_{out}, unit_{size / kUnitsPerEm} {}

  void add(std::size_t code, int advance, double x, double y) {
    if (baseline_ != y) {
      close();
      fmt::format_to(std::back_inserter(out_), "1 0 0 -1 {:.2f} {:.2f} Tm[<", x, y);
      baseline_ = y;
      pen_ = x;
    } else if (auto const back = std::lround((pen_ - x) / unit_); std::abs(back) > 1) {
      out_ += fmt::format(FMT_COMPILE(">{}<"), back);
      pen_ -= static_cast<double>(back) * unit_;
    }
    for (auto const shift : {12U, 8U, 4U, 0U}) {
      out_ += "0123456789ABCDEF"[code >> shift & 0xFU];
    }
    pen_ += advance * unit_;
  }

  void close() {
    if (std::exchange(baseline_, std::nullopt)) out_ += ">]TJ\n";
  }

 private:
  std::string& out_;
  double unit_;
  std::optional<double> baseline_;
  double pen_ = 0;
};

std::string_view mapped_text(placed_glyph const& glyph) {
  if (glyph.is_missing) return "\uFFFD";
  return glyph.text.empty() ? kZeroWidthSpace : utf8_prefix(glyph.text, kMappedTextBytesMax);
}

// Readers that join documents take fonts of one name for the same.
std::string subset_name(std::string_view unicode_map) {
  constexpr auto kLetters = 26U;
  auto out = std::string(6, 'A');
  auto hash = std::hash<std::string_view>{}(unicode_map);
  for (auto& letter : out) {
    letter = static_cast<char>('A' + (std::exchange(hash, hash / kLetters) % kLetters));
  }
  return out + "+Text";
}

}  // namespace

std::size_t pdf_font::code_of(placed_glyph const& glyph) {
  auto const text = mapped_text(glyph);
  for (auto [at, end] = codes_.equal_range(glyph.shape.get()); at != end; ++at) {
    if (texts_[at->second - 1] == text) return at->second;
  }
  if (shapes_.size() == kCodeMax) return 0;
  shapes_.push_back(glyph.shape);
  texts_.emplace_back(text);
  return codes_.emplace(glyph.shape.get(), shapes_.size())->second;
}

void pdf_font::show(std::string& page, shaped_text const& text, double x, double y) {
  fmt::format_to(std::back_inserter(page), "BT/F {:.3f} Tf\n", text.size);
  auto arrays = glyph_arrays{page, text.size};
  auto left_in_span = std::size_t{0};
  for (auto const& each : text.glyphs) {
    // The map of codes cannot give one text to several glyphs.
    if (each.cluster_size > 1 || (each.cluster_size == 1 && mapped_text(each) != each.text)) {
      arrays.close();
      page += fmt::format("/Span<</ActualText<FEFF{}>>>BDC\n", utf16_digits(each.text));
      left_in_span = each.cluster_size;
    }
    arrays.add(code_of(each), each.shape->advance, x + each.x, y + each.y);
    if (left_in_span == 0) continue;
    if (--left_in_span == 0) {
      arrays.close();
      page += "EMC\n";
    }
  }
  arrays.close();
  page += "ET\n";
}

std::string pdf_font::unicode_map() const {
  constexpr auto kBlockMax = std::size_t{100};
  auto out = std::string{
      "/CIDInit/ProcSet findresource begin\n12 dict begin\nbegincmap\n"
      "/CIDSystemInfo<</Registry(Adobe)/Ordering(UCS)/Supplement 0>>def\n"
      "/CMapName/Adobe-Identity-UCS def\n/CMapType 2 def\n"
      "1 begincodespacerange\n<0000> <FFFF>\nendcodespacerange\n"};
  for (auto first = std::size_t{0}; first < texts_.size(); first += kBlockMax) {
    auto const end = std::min(first + kBlockMax, texts_.size());
    out += fmt::format("{} beginbfchar\n", end - first);
    for (auto i = first; i < end; ++i) {
      out += fmt::format(FMT_COMPILE("<{:04X}> <{}>\n"), i + 1, utf16_digits(texts_[i]));
    }
    out += "endbfchar\n";
  }
  return out + "endcmap\nCMapName currentdict/CMap defineresource pop\nend\nend\n";
}

void pdf_font::write(pdf_file& file, std::size_t number) const {
  if (shapes_.empty()) return file.set(number, "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>");
  auto const map = unicode_map();
  auto const name = subset_name(map);
  auto widths = std::string{};
  for (auto const& each : shapes_) {
    widths += fmt::format(FMT_COMPILE("{} "), each->advance);
  }
  auto const descriptor = file.add(fmt::format(
      "<</Type/FontDescriptor/FontName/{}/Flags 4/FontBBox[-1000 -1000 3000 2000]/ItalicAngle 0"
      "/Ascent 880/Descent -120/CapHeight 730/StemV 80/FontFile3 {} 0 R>>",
      name, file.add_stream("/Subtype/CIDFontType0C", cff_font(name, shapes_))));
  auto const glyphs = file.add(
      fmt::format("<</Type/Font/Subtype/CIDFontType0/BaseFont/{}/FontDescriptor {} 0 R/W[1[{}]]"
                  "/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>>>",
                  name, descriptor, widths));
  file.set(number, fmt::format("<</Type/Font/Subtype/Type0/BaseFont/{}/Encoding/Identity-H"
                               "/DescendantFonts[{} 0 R]/ToUnicode {} 0 R>>",
                               name, glyphs, file.add_compressed("", map)));
}

}  // namespace chepiao
