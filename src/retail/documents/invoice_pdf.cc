#include "retail/documents/invoice_pdf.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "platform/render/page_pen.h"
#include "platform/text/amount_text.h"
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
double draw_party(page_pen& p, double x, double y, char const* role, invoice_party const& who) {
  auto const add = [&](std::string_view text, text_style style, double height_max) {
    auto const block = p.fit(text, style, {235, height_max});
    p.text(x, y, block);
    y += block.height + 1;
  };
  add(role, kSmall, 14);
  add(who.name, {.size = 12, .bold = true}, 140);
  if (!who.tax_number.empty()) {
    add("税号 Tax number  " + who.tax_number, {.size = 9}, 42);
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
  p.text(kLeft, 44, is_invoice ? "发票 Invoice" : "红字发票 Credit note",
         {.size = 20, .bold = true});
  p.text_before(kRight, 44, i.number, {.size = 14, .bold = true});
  p.text_before(kRight, 64, i.date, {.size = 10});
  p.text(kLeft, 76, "订单 Order  " + i.order, kSmall);
  if (!i.reference.empty()) {
    p.text(kLeft, 87, "预订号 Booking ref.  " + i.reference, {.size = 8, .bold = true});
  }
  if (!i.corrects.empty()) {
    p.text_before(kRight, 78, "对应发票 Corrects  " + i.corrects, kSmall);
  }
  auto const seller_end = draw_party(p, kLeft, 104, "销售方 Seller", i.seller);
  auto const buyer_end = draw_party(p, kLeft + 255, 104, "购买方 Buyer", i.buyer);
  auto const y = std::max({178.0, seller_end + 14, buyer_end + 14});
  p.text(kLeft, y, "项目 Item", kSmall);
  p.text_before(kNetColumn, y, "不含税 Net", kSmall);
  p.text_before(kRight, y, "含税 Gross", kSmall);
  p.line(kLeft, y + 14, kRight - kLeft);
  return y + 22;
}

void draw_sum(page_pen& p, double y, char const* name, std::string const& amount, bool bold) {
  p.text_before(kNetColumn, y, name, {.size = 10, .bold = bold});
  draw_amount(p, kRight, y, amount, bold);
}

std::string rate_text(std::int32_t permille) {
  return fmt::format("{}.{} %", permille / 10, permille % 10);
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
  draw_sum(p, y, "不含税合计 Net", amount_text(i.net(), i.money), false);
  for (auto const& each : rates) {
    y += kSumHeight;
    auto const base = rates.size() > 1 ? " × " + amount_text(each.net, i.money) : "";
    auto const name = "税额 Tax " + rate_text(each.permille) + base;
    if (i.is_taxed()) {
      draw_sum(p, y, name.c_str(), amount_text(each.gross - each.net, i.money), false);
    } else {
      draw_sum(p, y, "不征税 Not subject to VAT", "", false);
    }
  }
  draw_sum(p, y + 20, "价税合计 Total",
           fmt::format("{} {}", i.money.text(), amount_text(i.gross(), i.money)), true);
}

void draw(page_pen& p, paper_invoice const& i) {
  auto const has_several_rates = i.subtotals().size() > 1;
  auto y = draw_head(p, i);
  for (auto const& l : i.lines) {
    auto const text = has_several_rates ? l.text + ", " + rate_text(i.permille_of(l)) : l.text;
    auto const item = p.fit(item_in_reading_order(text), {.size = 10}, kItemRoom);
    if (y + item.height > kItemsBottom) {
      p.next_page();
      y = draw_head(p, i);
    }
    p.text(kLeft, y, item);
    draw_amount(p, kNetColumn, y, amount_text(l.net, i.money));
    draw_amount(p, kRight, y, amount_text(l.gross, i.money));
    y += item.height + kItemGap;
  }
  draw_sums(p, i, y);
}

}  // namespace

std::string pdf_of(std::span<paper_invoice const> all) {
  return pdf_drawn("Invoice", [&](page_pen& p) {
    for (auto const& i : all) {
      if (&i != all.data()) {
        p.next_page();
      }
      draw(p, i);
    }
  });
}

}  // namespace chepiao
