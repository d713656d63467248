#include "retail/documents/slip_layout.h"

#include <algorithm>
#include <utility>

#include "retail/documents/ticket_pdf.h"

namespace chepiao {
namespace {

constexpr auto kPointsPerMillimetre = 72 / 25.4;
constexpr auto kRollWidth = 80 * kPointsPerMillimetre;
constexpr auto kRollMargin = 5 * kPointsPerMillimetre;  // the print head is 72 mm wide
constexpr auto kSheetMargin = 42.0;
constexpr auto kSlipTextHeightMax = 400.0;
constexpr auto kSlipBarcodeSide = 46 * kPointsPerMillimetre;
constexpr auto kSlipBarcodePadding = 8.0;
constexpr auto kRuleHeight = 11.0;
constexpr auto kRuleDot = 0.8;
constexpr auto kRuleDotPitch = 2.4;
constexpr auto kPairGap = 8.0;
constexpr auto kValueShareMax = 0.7;

}  // namespace

slip_layout::slip_layout(page_pen& pen, paper_size paper)
    : pen_{pen},
      paper_{paper},
      left_{paper == paper_size::roll ? kRollMargin : kSheetMargin},
      width_{(paper == paper_size::roll ? kRollWidth : kPageWidth) - 2 * left_} {}

text_block slip_layout::fitted(std::string_view text, double size, bool bold, double width) {
  return pen_.fit(text, {.size = size, .bold = bold, .grey = 0}, {width, kSlipTextHeightMax});
}

void slip_layout::add_text(std::string_view text, double size, bool bold) {
  if (text.empty()) {
    return;
  }
  auto block = fitted(text, size, bold, width_);
  rows_.push_back({.height = block.height});
  rows_.back().texts.push_back({.x = 0, .block = std::move(block)});
}

void slip_layout::add_centered(std::string_view text, double size, bool bold) {
  if (text.empty()) {
    return;
  }
  add_text(text, size, bold);
  auto& added = rows_.back().texts.back();
  added.x = (width_ - added.block.width) / 2;
}

void slip_layout::add_pair(std::string_view label, std::string_view value, double size, bool bold) {
  auto right = fitted(value, size, bold, width_ * kValueShareMax);
  auto left = fitted(label, size, bold, width_ - right.width - kPairGap);
  auto const right_x = width_ - right.width;
  rows_.push_back({.height = std::max(left.height, right.height)});
  rows_.back().texts.push_back({.x = 0, .block = std::move(left)});
  rows_.back().texts.push_back({.x = right_x, .block = std::move(right)});
}

void slip_layout::add_rule() {
  rows_.push_back({.height = kRuleHeight, .is_rule = true});
}

void slip_layout::add_space(double height) {
  rows_.push_back({.height = height});
}

void slip_layout::add_barcode(std::string content) {
  rows_.push_back(
      {.height = kSlipBarcodeSide + 2 * kSlipBarcodePadding, .barcode = std::move(content)});
}

double slip_layout::height() const {
  auto sum = 0.0;
  for (auto const& each : rows_) {
    sum += each.height;
  }
  return sum;
}

void slip_layout::draw_row(row const& r, double y) const {
  for (auto const& each : r.texts) {
    pen_.text(left_ + each.x, y, each.block);
  }
  if (r.is_rule) {
    for (auto dot = 0; dot * kRuleDotPitch < width_; ++dot) {
      pen_.square(left_ + dot * kRuleDotPitch, y + kRuleHeight / 2, kRuleDot);
    }
  }
  if (r.barcode) {
    draw_barcode(pen_, left_ + (width_ - kSlipBarcodeSide) / 2, y + kSlipBarcodePadding,
                 kSlipBarcodeSide, *r.barcode);
  }
}

void slip_layout::draw(double top) const {
  if (paper_ == paper_size::roll) {
    // A page that is wider than long would be printed sideways.
    pen_.set_page_size(kRollWidth, std::max(height() + 2 * kRollMargin, kRollWidth + 1));
  }
  auto y = std::max(top, left_);
  for (auto const& each : rows_) {
    if (paper_ == paper_size::a4 && y + each.height > kPageHeight - kSheetMargin) {
      pen_.next_page();
      y = kSheetMargin;
    }
    draw_row(each, y);
    y += each.height;
  }
}

}  // namespace chepiao
