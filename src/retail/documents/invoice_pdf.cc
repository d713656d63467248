#include "retail/documents/invoice_pdf.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/currency_digits.h"
#include "platform/i18n/local_format.h"
#include "platform/render/page_pen.h"
#include "platform/text/utf8.h"
#include "retail/documents/other_tenders.h"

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
double draw_party(page_pen& p,
                  double x,
                  double y,
                  std::string_view role,
                  invoice_party const& who,
                  paper_invoice const& i) {
  auto const add = [&](std::string_view text, text_style style, double height_max) {
    auto const block = p.fit(text, style, {235, height_max});
    p.text(x, y, block);
    y += block.height + 1;
  };
  add(role, kSmall, 14);
  add(who.name, {.size = 12, .bold = true}, 140);
  if (!who.tax_number.empty()) {
    add(i.label("invoice.tax_number") + "  " + who.tax_number, {.size = 9}, 42);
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

double draw_head(page_pen& p, paper_invoice const& i, int page) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  p.text(kLeft, 44,
         p.fit(i.label(is_invoice ? "invoice.title" : "invoice.credit_note"),
               {.size = 20, .bold = true}, {360, 32}));
  p.text_before(kRight, 44, i.number, {.size = 14, .bold = true});
  auto const day = parse_service_day(i.date);
  p.text_before(kRight, 64, day ? numeric_date(*day, i.in) : i.date, {.size = 10});
  if (i.is_test) {
    p.text(kLeft, 24,
           p.fit(i.label("invoice.test"), {.size = 11, .bold = true}, {kRight - kLeft, 20}));
  }
  if (i.period) {
    p.text(kLeft, 76,
           i.label("invoice.period") + "  " + numeric_date(i.period->first, i.in) + " – " +
               numeric_date(i.period->last, i.in),
           {.size = 8, .bold = true});
    p.text_before(kRight, 89, i.label("invoice.page") + "  " + std::to_string(page), kSmall);
  } else if (!i.order.empty()) {
    p.text(kLeft, 76, i.label("ticket.order") + "  " + i.order, kSmall);
  }
  if (!i.reference.empty()) {
    p.text(kLeft, 87, i.label("ticket.reference") + "  " + i.reference, {.size = 8, .bold = true});
  }
  if (!i.corrects.empty()) {
    p.text_before(kRight, 78, i.label("invoice.corrects") + "  " + i.corrects, kSmall);
  }
  auto top = 104.0;
  if (auto const notice = i.fapiao_notice(); !notice.empty()) {
    auto const block = p.fit(notice, {.size = 9, .bold = true}, {kRight - kLeft, 56});
    p.text(kLeft, top, block);
    top += block.height + 10;
  }
  auto const seller_end = draw_party(p, kLeft, top, i.label("invoice.seller"), i.seller, i);
  auto const buyer_end = draw_party(p, kLeft + 255, top, i.label("invoice.buyer"), i.buyer, i);
  auto const y = std::max({178.0, seller_end + 14, buyer_end + 14});
  p.text(kLeft, y, i.label("invoice.item"), kSmall);
  p.text_before(kNetColumn, y, i.label("invoice.net"), kSmall);
  p.text_before(kRight, y, i.label("invoice.gross"), kSmall);
  p.line(kLeft, y + 14, kRight - kLeft);
  return y + 22;
}

void draw_sum(page_pen& p, double y, std::string_view name, std::string const& amount, bool bold) {
  p.text_before(kNetColumn, y, name, {.size = 10, .bold = bold});
  draw_amount(p, kRight, y, amount, bold);
}

// "DE 7.0 %"
std::string rate_text(std::string const& country, std::int32_t permille, language in) {
  return (country.empty() ? "" : country + " ") + local_decimal(permille, 1, in) + " %";
}

// A credit note stores positive amounts, as EN 16931 has them, which a reader would take for a
// bill.
minor_units with_invoice_sign(minor_units amount, paper_invoice const& i) {
  return i.what == paper_invoice::kind::credit_note ? minor_units{} - amount : amount;
}

std::string invoice_amount(minor_units amount, paper_invoice const& i) {
  return local_decimal(count(with_invoice_sign(amount, i)), minor_digits(i.money), i.in);
}

// The labels and values that tell how to pay.
std::vector<std::pair<std::string, std::string>> payment_rows(paper_invoice const& i) {
  auto out = std::vector<std::pair<std::string, std::string>>{};
  if (!i.unpaid) {
    return out;
  }
  auto const add = [&](std::string_view key, std::string value) {
    if (!value.empty()) out.emplace_back(i.label(key), std::move(value));
  };
  if (i.what == paper_invoice::kind::invoice) {
    auto const& to = i.unpaid->to;
    add("invoice.payable", printed_money(i.gross(), i.money, i.in));
    add("invoice.due", numeric_date(i.unpaid->due, i.in));
    add(is_iban(to.iban) ? "invoice.iban" : "invoice.account", printed_account(to.iban));
    add("invoice.bic", to.bic);
    add("invoice.bank", to.bank);
  } else {
    add("invoice.set_off", printed_money(i.gross(), i.money, i.in));
  }
  add("invoice.payment_reference", i.payment_reference());
  return out;
}

// One invoice, on as many pages as it needs. Each page has the whole heading.
class invoice_pages {
 public:
  invoice_pages(page_pen& p, paper_invoice const& i)
      : p_{p}, issued_{i}, i_{i}, tenders_{take_other_tenders(i_)}, rates_{i_.subtotals()} {}

  void draw() {
    y_ = draw_head(p_, i_, page_);
    draw_items();
    draw_sums();
    draw_other_tenders();
    draw_payment();
  }

 private:
  void make_room(double height, double bottom) {
    if (y_ + height > bottom) {
      p_.next_page();
      y_ = draw_head(p_, i_, ++page_);
    }
  }

  void draw_items() {
    for (auto const& l : i_.lines) {
      auto text = l.booking.empty() ? l.text : l.booking + ", " + l.text;
      if (rates_.size() > 1) {
        text += ", " + rate_text(l.country, i_.permille_of(l), i_.in);
      }
      auto const item = p_.fit(item_in_reading_order(text), {.size = 10}, kItemRoom);
      make_room(item.height, kItemsBottom);
      p_.text(kLeft, y_, item);
      draw_amount(p_, kNetColumn, y_, invoice_amount(l.net, i_));
      draw_amount(p_, kRight, y_, invoice_amount(l.gross, i_));
      y_ += item.height + kItemGap;
    }
  }

  void draw_sums() {
    constexpr auto kSumHeight = 18.0;
    auto const is_taxed = i_.is_taxed();
    auto const rows = is_taxed ? rates_.size() : 1;
    make_room(kSumHeight * static_cast<double>(rows), kPageHeight - 80);
    p_.line(kLeft, y_ + 2, kRight - kLeft);
    y_ += 12;
    draw_sum(p_, y_, i_.label("invoice.net_total"), invoice_amount(i_.net(), i_), false);
    if (is_taxed) {
      for (auto const& each : rates_) {
        y_ += kSumHeight;
        // Recorded tax is a sum of rounded amounts, so it need not be the product.
        auto const net = invoice_amount(each.net, i_);
        auto const named = i_.has_recorded_tax
                               ? fmt::format(" ({} {})", i_.label("invoice.net"), net)
                               : " × " + net;
        auto const base = rates_.size() > 1 ? named : "";
        auto const rate = rate_text(each.country, each.permille, i_.in);
        draw_sum(p_, y_, fmt::format("{} {}{}", i_.label("invoice.tax"), rate, base),
                 invoice_amount(each.tax(), i_), false);
      }
    }
    y_ += 20;
    draw_sum(p_, y_, i_.label("invoice.total"),
             printed_money(with_invoice_sign(i_.gross(), i_), i_.money, i_.in), true);
  }

  void draw_other_tenders() {
    constexpr auto kRowHeight = 18.0;
    for (auto const& l : tenders_) {
      y_ += kRowHeight;
      make_room(kRowHeight, kPageHeight - 42);
      draw_sum(p_, y_, l.booking + ", " + l.text, invoice_amount(l.gross, i_), false);
    }
  }

  void draw_payment() {
    constexpr auto kRowHeight = 17.0;
    constexpr auto kPadding = 10.0;
    constexpr auto kValueLeft = kLeft + 190;
    auto const rows = payment_rows(issued_);
    if (rows.empty()) {
      return;
    }
    auto const height = kRowHeight * static_cast<double>(rows.size()) + 2 * kPadding;
    y_ += 34;
    make_room(height, kPageHeight - 42);
    p_.frame(kLeft, y_, kRight - kLeft, height);
    y_ += kPadding;
    for (auto const& [label, value] : rows) {
      p_.text(kLeft + kPadding, y_,
              p_.fit(label, {.size = 10}, {kValueLeft - kLeft - 2 * kPadding, kRowHeight}));
      p_.text(
          kValueLeft, y_,
          p_.fit(value, {.size = 10, .bold = true}, {kRight - kPadding - kValueLeft, kRowHeight}));
      y_ += kRowHeight;
    }
  }

  page_pen& p_;
  paper_invoice const& issued_;
  paper_invoice i_;  // without the tenders
  std::vector<invoice_line> const tenders_;
  std::vector<tax_subtotal> const rates_;
  int page_ = 1;
  double y_ = 0;
};

}  // namespace

std::string pdf_of(std::span<paper_invoice const> all) {
  auto const title = all.empty() ? "" : all.front().label("invoice.title");
  return pdf_drawn(title, [&](page_pen& p) {
    for (auto const& i : all) {
      if (&i != all.data()) {
        p.next_page();
      }
      invoice_pages{p, i}.draw();
    }
  });
}

}  // namespace chepiao
