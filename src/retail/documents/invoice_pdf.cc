#include "retail/documents/invoice_pdf.h"

#include <algorithm>
#include <string_view>

#include "platform/base/currency_digits.h"
#include "platform/i18n/local_format.h"
#include "platform/render/page_pen.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kLeft = 48.0;
constexpr auto kRight = kPageWidth - kLeft;
constexpr auto kItemGap = 5.5;
constexpr auto kItemsBottom = kPageHeight - 140.0;  // leaves room for the sums
constexpr auto kNetColumn = kRight - 90;
constexpr auto kAmountRoom = text_room{82, 16};
constexpr auto kItemRoom = text_room{kNetColumn - kLeft - 90, 120};
constexpr auto kSmall = text_style{.size = 8, .grey = 0.45};

bool has_right_to_left_script(std::string_view text) {
  while (auto const c = take_code_point(text)) {
    if (*c >= 0x0590 && *c <= 0x08FF) {  // Hebrew to Arabic Extended
      return true;
    }
  }
  return false;
}

// An item is "train from - to, date, seat". A right-to-left station name would reverse the parts
// around it, and the date itself, unless left-to-right marks separate them.
std::string item_in_reading_order(std::string_view item) {
  constexpr auto kLeftToRightMark = std::string_view{"\u200E"};
  if (!has_right_to_left_script(item)) {
    return std::string{item};
  }
  auto out = std::string{kLeftToRightMark};
  for (; !item.empty(); item.remove_prefix(1)) {
    if (item.starts_with(" - ") || item.starts_with(", ")) {
      out += kLeftToRightMark;
    }
    out += item.front();
  }
  return out;
}

// Returns the y below the party.
double draw_party(
    page_pen& p, double x, double y, std::string_view role, invoice_party const& who, language in) {
  auto const add = [&](std::string_view text, text_style style, double height_max) {
    auto const block = p.fit(text, style, {235, height_max});
    p.text(x, y, block);
    y += block.height + 1;
  };
  add(role, kSmall, 14);
  add(who.name, {.size = 12, .bold = true}, 140);
  if (!who.tax_number.empty()) {
    add(invoice_text("invoice.tax_number", in) + "  " + who.tax_number, {.size = 9}, 42);
  }
  if (!who.address.empty()) {
    add(who.address, {.size = 9}, 110);
  }
  return y;
}

void draw_amount(page_pen& p, double right, double y, std::string_view amount, bool bold = false) {
  auto const block = p.fit(amount, {.size = 10, .bold = bold}, kAmountRoom);
  p.text(right - block.width, y, block);
}

double draw_head(page_pen& p, paper_invoice const& i) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  p.text(kLeft, 44,
         p.fit(invoice_text(is_invoice ? "invoice.title" : "invoice.credit_note", i.in),
               {.size = 20, .bold = true}, {360, 32}));
  p.text_before(kRight, 44, i.number, {.size = 14, .bold = true});
  auto const day = parse_service_day(i.date);
  p.text_before(kRight, 64, day ? numeric_date(*day, i.in) : i.date, {.size = 10});
  p.text(kLeft, 76, invoice_text("ticket.order", i.in) + "  " + i.order, kSmall);
  if (!i.reference.empty()) {
    p.text(kLeft, 87, invoice_text("ticket.reference", i.in) + "  " + i.reference,
           {.size = 8, .bold = true});
  }
  if (!i.corrects.empty()) {
    p.text_before(kRight, 78, invoice_text("invoice.corrects", i.in) + "  " + i.corrects, kSmall);
  }
  auto const seller_end =
      draw_party(p, kLeft, 104, invoice_text("invoice.seller", i.in), i.seller, i.in);
  auto const buyer_end =
      draw_party(p, kLeft + 255, 104, invoice_text("invoice.buyer", i.in), i.buyer, i.in);
  auto const y = std::max({178.0, seller_end + 14, buyer_end + 14});
  p.text(kLeft, y, invoice_text("invoice.item", i.in), kSmall);
  p.text_before(kNetColumn, y, invoice_text("invoice.net", i.in), kSmall);
  p.text_before(kRight, y, invoice_text("invoice.gross", i.in), kSmall);
  p.line(kLeft, y + 14, kRight - kLeft);
  return y + 22;
}

void draw_sum(page_pen& p, double y, std::string_view name, std::string const& amount, bool bold) {
  p.text_before(kNetColumn, y, name, {.size = 10, .bold = bold});
  draw_amount(p, kRight, y, amount, bold);
}

std::string rate_text(std::int32_t permille, language in) {
  return local_decimal(permille, 1, in) + " %";
}

// A credit note stores positive amounts, as EN 16931 has them, which a reader would take for a
// bill.
minor_units with_invoice_sign(minor_units amount, paper_invoice const& i) {
  return i.what == paper_invoice::kind::credit_note ? minor_units{} - amount : amount;
}

std::string invoice_amount(minor_units amount, paper_invoice const& i) {
  return local_decimal(count(with_invoice_sign(amount, i)), minor_digits(i.money), i.in);
}

void draw_sums(page_pen& p, paper_invoice const& i, double y) {
  constexpr auto kSumHeight = 18.0;
  auto const rates = i.subtotals();
  if (y + kSumHeight * static_cast<double>(rates.size()) > kPageHeight - 80) {
    p.next_page();
    y = draw_head(p, i);
  }
  p.line(kLeft, y + 2, kRight - kLeft);
  y += 12;
  draw_sum(p, y, invoice_text("invoice.net_total", i.in), invoice_amount(i.net(), i), false);
  for (auto const& each : rates) {
    y += kSumHeight;
    auto const base = rates.size() > 1 ? " × " + invoice_amount(each.net, i) : "";
    auto const name =
        invoice_text("invoice.tax", i.in) + " " + rate_text(each.permille, i.in) + base;
    if (i.is_taxed()) {
      draw_sum(p, y, name, invoice_amount(each.gross - each.net, i), false);
    } else {
      draw_sum(p, y, invoice_text("invoice.untaxed", i.in), "", false);
    }
  }
  draw_sum(p, y + 20, invoice_text("invoice.total", i.in),
           printed_money(with_invoice_sign(i.gross(), i), i.money, i.in), true);
}

void draw(page_pen& p, paper_invoice const& i) {
  auto const has_several_rates = i.subtotals().size() > 1;
  auto y = draw_head(p, i);
  for (auto const& l : i.lines) {
    auto const text =
        has_several_rates ? l.text + ", " + rate_text(i.permille_of(l), i.in) : l.text;
    auto const item = p.fit(item_in_reading_order(text), {.size = 10}, kItemRoom);
    if (y + item.height > kItemsBottom) {
      p.next_page();
      y = draw_head(p, i);
    }
    p.text(kLeft, y, item);
    draw_amount(p, kNetColumn, y, invoice_amount(l.net, i));
    draw_amount(p, kRight, y, invoice_amount(l.gross, i));
    y += item.height + kItemGap;
  }
  draw_sums(p, i, y);
}

}  // namespace

std::string pdf_of(std::span<paper_invoice const> all) {
  auto const title = all.empty() ? "" : invoice_text("invoice.title", all.front().in);
  return pdf_drawn(title, [&](page_pen& p) {
    for (auto const& i : all) {
      if (&i != all.data()) {
        p.next_page();
      }
      draw(p, i);
    }
  });
}

}  // namespace chepiao
