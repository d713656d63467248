#include "retail/documents/boarding_pass_pdf.h"

#include <algorithm>
#include <span>
#include <string_view>

#include <fmt/format.h>

#include "platform/i18n/translator.h"
#include "platform/render/page_pen.h"
#include "retail/documents/ticket_pdf.h"

namespace chepiao {
namespace {

class boarding_page {
 public:
  boarding_page(page_pen& pen, paper_language in) : pen_{pen}, say_{in} {}

  void draw(paper_order const& heading, paper_journey const& journey, std::string const& barcode) {
    auto const& first = journey.legs.front();
    draw_barcode(pen_, kLeft + kWidth - kSide, kLeft, kSide, barcode);
    constexpr auto kBeside = kWidth - kSide - 16;
    write(heading.operator_name, {.size = 11, .grey = 0.3}, {kBeside, 28});
    write(say_("ticket.boarding_pass.title"), {.size = 16, .bold = true}, {kBeside, 24}, 6);
    write(fmt::format("{} → {}", first.from, journey.legs.back().to), {.size = 20, .bold = true},
          {kBeside, 56});
    write(fmt::format("{} · {}", first.date, first.departs), {.size = 14}, {kBeside, 22}, 4);
    write(fmt::format("{} {}", say_("ticket.reference"), heading.reference),
          {.size = 11, .bold = true}, {kBeside, 18});
    write(say_("ticket.boarding_pass.note"), {.size = 9, .grey = 0.3}, {kBeside, 26});
    if (first.is_test) write(say_("ticket.test"), {.size = 12, .bold = true}, {kBeside, 20});
    y_ = std::max(y_, kLeft + kSide) + 8;
    // Many legs share the room of three, so that a full coach still fits below them.
    auto const scale = std::min(1.0, 3.0 / static_cast<double>(journey.legs.size()));
    for (auto const& leg : journey.legs) draw_leg(leg, scale);
    rule();
    draw_passengers(journey.passengers);
    rule();
    write(fmt::format("{}", fmt::join(journey.notes, " · ")), {.size = 9}, {kWidth, kNotesHeight});
  }

 private:
  static constexpr auto kLeft = 42.0;
  static constexpr auto kWidth = kPageWidth - 2 * kLeft;
  static constexpr auto kSide = 150.0;
  static constexpr auto kNotesHeight = 52.0;
  static constexpr auto kTableBottom = kPageHeight - 34 - kNotesHeight;

  // Returns the area that the text took.
  text_room write(std::string_view text, text_style style, text_room room, double gap = 2) {
    if (text.empty()) return {};
    auto const block = pen_.fit(text, style, room);
    pen_.text(kLeft, y_, block);
    y_ += block.height + gap;
    return {block.width, block.height};
  }

  void rule() {
    pen_.line(kLeft, y_ + 3, kWidth);
    y_ += 9;
  }

  void draw_leg(paper_ticket const& leg, double scale) {
    auto const stop = [](std::string const& name, std::string const& other) {
      return other.empty() ? name : fmt::format("{} ({})", name, other);
    };
    auto const line = [&](std::string_view text, double size, bool is_bold = false) {
      return write(text, {.size = size * scale, .bold = is_bold}, {kWidth, 2.6 * size * scale}, 1);
    };
    rule();
    line(fmt::format("{} {} → {} {}", leg.departs, stop(leg.from, leg.from_other), leg.arrives,
                     stop(leg.to, leg.to_other)),
         12, true);
    line(fmt::format("{} · {} · {}", leg.service, leg.date, leg.place_class), 10);
    line(fmt::format("{}", fmt::join(leg.changes, " · ")), 10, true);
    if (!leg.boarding_point.empty()) {
      line(say_("ticket.boarding_point", {{"place", leg.boarding_point}}), 10);
    }
    if (auto const top = y_; !leg.map_url.empty()) {
      pen_.link(kLeft, top, line(say_("ticket.boarding_pass.map", {{"url", leg.map_url}}), 8),
                leg.map_url);
    }
  }

  // In two columns if one would be too small to read.
  void draw_passengers(std::span<paper_journey::passenger const> all) {
    constexpr auto kRowMax = 22.0;
    constexpr auto kRowMin = 13.0;
    constexpr auto kGap = 8.0;
    auto const height = kTableBottom - y_;
    auto const columns = height / static_cast<double>(all.size()) < kRowMin ? 2U : 1U;
    auto const rows = (all.size() + columns - 1) / columns;
    auto const row = std::min(kRowMax, height / static_cast<double>(rows));
    auto const width = kWidth / columns;
    auto const size = std::min(columns == 1 ? 11.0 : 8.5, row / 1.45);
    for (auto i = std::size_t{0}; i < all.size(); ++i) {
      auto const column = i / rows;
      auto x = kLeft + width * static_cast<double>(column);
      auto const y = y_ + row * static_cast<double>(i % rows);
      auto const cell = [&](std::string const& text, double share, bool is_bold) {
        if (!text.empty()) {
          pen_.text(x, y,
                    pen_.fit(text, {.size = size, .bold = is_bold}, {width * share - kGap, row}));
        }
        x += width * share;
      };
      cell(all[i].name, 0.36, true);
      cell(all[i].seats, 0.32, false);
      cell(all[i].kind, 0.32, false);
    }
    y_ += row * static_cast<double>(rows);
  }

  page_pen& pen_;
  translator say_;
  double y_ = kLeft;
};

}  // namespace

std::string boarding_pass_pdf(paper_order const& heading,
                              std::vector<paper_journey> const& journeys,
                              std::string const& barcode,
                              paper_language in) {
  return pdf_drawn(translator{in}("ticket.boarding_pass.title"), [&](page_pen& pen) {
    for (auto const& each : journeys) {
      if (&each != &journeys.front()) pen.next_page();
      boarding_page{pen, in}.draw(heading, each, barcode);
    }
  });
}

}  // namespace chepiao
