#include "retail/documents/ticket_pdf.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/i18n/translator.h"
#include "platform/render/aztec.h"
#include "platform/render/page_pen.h"

namespace chepiao {
namespace {

constexpr auto kMargin = 42.0;
constexpr auto kFirstTicketTop = kMargin + 26;
constexpr auto kTicketsBottom = kPageHeight - 28;
constexpr auto kTicketHeightMin = 218.0;
constexpr auto kTicketGap = 12.0;
constexpr auto kTicketPadding = 16.0;
constexpr auto kBarcodeSide = 128.0;
constexpr auto kBarcodeTop = 20.0;
constexpr auto kBarcodeLeft = kPageWidth - kMargin - kTicketPadding - kBarcodeSide;
constexpr auto kFirstColumn = kMargin + kTicketPadding;
constexpr auto kSecondColumn = kFirstColumn + 182;
constexpr auto kTextRight = kBarcodeLeft - 10;
constexpr auto kColumnWidth = kTextRight - kSecondColumn;
constexpr auto kLabelStyle = text_style{.size = 8, .grey = 0.45};

std::string taxes_in_a_row(std::vector<printed_tax> const& taxes) {
  auto out = std::string{};
  for (auto const& [label, amount] : taxes) {
    out += fmt::format("{}{} {}", out.empty() ? "" : " · ", label, amount);
  }
  return out;
}

// One ticket, laid out from top to bottom so that its height is known before it is put on a page.
// The rooms of its texts add up to less than a page.
class ticket_layout {
 public:
  ticket_layout(page_pen& pen,
                paper_ticket const& t,
                paper_order const& order,
                ticket_labels const& l)
      : pen_{pen}, barcode_{t.barcode} {
    auto y = add_heading(t, 10);
    add(kFirstColumn + kColumnWidth + 3, y - 1, "→", {.size = 16, .grey = 0.45}, {20, 30});
    auto const stations_end = std::max(add_station(kFirstColumn, y, t.from, t.from_other),
                                       add_station(kSecondColumn, y, t.to, t.to_other));
    y = std::max(add(kFirstColumn, stations_end, t.departs, {.size = 18}, {kColumnWidth, 30}),
                 add(kSecondColumn, stations_end, t.arrives, {.size = 18}, {kColumnWidth, 30}));
    for (auto const& change : t.changes) {
      y = add(kFirstColumn, y, change, {.size = 10, .bold = true}, {kTextRight - kFirstColumn, 44});
    }

    y += 4;
    auto const name_end =
        add_field(kFirstColumn, y, l.passenger, t.passenger.empty() ? "–" : t.passenger);
    auto const place_end = add_field(kSecondColumn, y, l.place, t.place);
    y = std::max(add(kFirstColumn, name_end, t.document, {.size = 9}, {kColumnWidth, 16}),
                 add(kSecondColumn, place_end, t.place_class, {.size = 9}, {kColumnWidth, 54}));
    y += 4;
    y = std::max(add_field(kFirstColumn, y, l.price, t.passenger_kind + "  " + t.price),
                 add_field(kSecondColumn, y, l.ticket, t.number, 7.5));
    y += 2;
    constexpr auto kNoteRoom = text_room{kTextRight - kFirstColumn, 26};
    y = add(kFirstColumn, y, taxes_in_a_row(t.taxes), {.size = 8}, {kNoteRoom.width, 36});
    y = add(kFirstColumn, y, fmt::format("{}", fmt::join(t.details, " · ")),
            {.size = 10, .bold = true}, {kNoteRoom.width, 46});
    y = add(kFirstColumn, y, t.map_url, kLabelStyle, kNoteRoom);
    if (!t.map_url.empty()) texts_.back().link = t.map_url;
    y = add(kFirstColumn, y, t.proof, {.size = 9}, kNoteRoom);
    if (t.is_test) {
      y = add(kFirstColumn, y, l.test, {.size = 12, .bold = true}, kNoteRoom);
    }
    if (!t.document.empty()) {
      y = add(kFirstColumn, y, l.note, kLabelStyle, kNoteRoom);
    }
    auto const operator_end = add(kBarcodeLeft, kBarcodeTop + kBarcodeSide + 8, order.operator_name,
                                  kLabelStyle, {kBarcodeSide, 96});
    height_ = std::max(kTicketHeightMin, std::max(y, operator_end) + 10);
  }

  double height() const { return height_; }

  void draw(double top) const {
    pen_.frame(kMargin, top, kPageWidth - 2 * kMargin, height_);
    for (auto const& each : texts_) {
      pen_.text(each.x, top + each.y, each.block);
      if (!each.link.empty()) {
        pen_.link(each.x, top + each.y, {each.block.width, each.block.height}, each.link);
      }
    }
    draw_barcode(pen_, kBarcodeLeft, top + kBarcodeTop, kBarcodeSide, barcode_);
  }

 private:
  struct placed_text {
    double x = 0;
    double y = 0;
    text_block block;
    std::string_view link{};
  };

  // Each of these returns the y below what it has added.
  double add(double x, double y, std::string_view text, text_style style, text_room room) {
    if (text.empty()) {
      return y;
    }
    texts_.push_back({.x = x, .y = y, .block = pen_.fit(text, style, room)});
    return y + texts_.back().block.height;
  }

  double add_heading(paper_ticket const& t, double y) {
    constexpr auto kDateWidth = 76.0;
    constexpr auto kDateGap = 12.0;
    auto service = pen_.fit(t.service, {.size = 22, .bold = true},
                            {kTextRight - kFirstColumn - kDateGap - kDateWidth, 52});
    auto const date_left = kFirstColumn + std::max(110.0, service.width + kDateGap);
    auto const service_end = y + service.height;
    texts_.push_back({.x = kFirstColumn, .y = y, .block = std::move(service)});
    return std::max(service_end, add(date_left, y + 10, t.date, {.size = 12}, {kDateWidth, 20})) +
           2;
  }

  double add_station(double x, double y, std::string_view name, std::string_view other_name) {
    y = add(x, y, name, {.size = 15, .bold = true}, {kColumnWidth, 90});
    return add(x, y, other_name, {.size = 9, .grey = 0.3}, {kColumnWidth, 66});
  }

  double add_field(
      double x, double y, std::string_view label, std::string_view value, double size = 11) {
    y = add(x, y, label, kLabelStyle, {kColumnWidth, 14});
    return add(x, y + 1, value, {.size = size}, {kColumnWidth, 84});
  }

  page_pen& pen_;
  std::string const& barcode_;
  std::vector<placed_text> texts_;
  double height_ = 0;
};

}  // namespace

ticket_labels ticket_labels_in(paper_language language) {
  auto const say = translator{language};
  return {.title = say("ticket.title"),
          .order = say("ticket.order"),
          .reference = say("ticket.reference"),
          .ticket = say("ticket.number"),
          .passenger = say("ticket.passenger"),
          .place = say("ticket.seat.title"),
          .price = say("ticket.price"),
          .note = say("ticket.note"),
          .test = say("ticket.test")};
}

void draw_barcode(page_pen& p, double x, double y, double side, std::string const& says) {
  p.barcode(x, y, side, aztec_of(says));
}

double draw_tickets(page_pen& p, paper_order const& order, paper_language language) {
  auto const& l = ticket_labels_in(language);
  auto const begin_page = [&] {
    p.text(kMargin, kMargin - 8, p.fit(l.title, {.size = 16, .bold = true}, {96, 26}));
    p.text(kMargin + 100, kMargin - 1,
           p.fit(fmt::format("{} {}", l.order, order.number), {.size = 9, .grey = 0.45},
                 {kTextRight - kMargin - 100, 16}));
    if (!order.reference.empty()) {
      p.text(kBarcodeLeft, kMargin - 4,
             p.fit(fmt::format("{} {}", l.reference, order.reference), {.size = 11, .bold = true},
                   {kPageWidth - kMargin - kBarcodeLeft, 20}));
    }
    return kFirstTicketTop;
  };
  auto y = begin_page();
  for (auto const& each : order.tickets) {
    auto const ticket = ticket_layout{p, each, order, l};
    if (y + ticket.height() > kTicketsBottom) {
      p.next_page();
      y = begin_page();
    }
    ticket.draw(y);
    y += ticket.height() + kTicketGap;
  }
  return y;
}

std::string pdf_of(paper_order const& order, paper_language language) {
  return pdf_drawn(ticket_labels_in(language).title,
                   [&](page_pen& p) { draw_tickets(p, order, language); });
}

}  // namespace chepiao
