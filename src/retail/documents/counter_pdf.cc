#include "retail/documents/counter_pdf.h"

#include <algorithm>

#include "platform/i18n/translator.h"
#include "retail/documents/card_pdf.h"
#include "retail/documents/slip_layout.h"
#include "retail/documents/ticket_pdf.h"

namespace chepiao {
namespace {

std::string receipt_label(translator const& t, cash_receipt::line const& line) {
  if (line.is_on_account) return t(line.is_payout ? "receipt.credited" : "receipt.charged");
  if (line.tender.empty()) return t(line.is_payout ? "receipt.refunded_cash" : "receipt.paid_cash");
  if (line.tender_name.empty())
    return t(line.is_payout ? "receipt.refunded_card" : "receipt.paid_card");
  return t(line.is_payout ? "receipt.refunded_tender" : "receipt.paid_tender",
           {{"tender", line.tender_name}});
}

void add_roll_ticket(slip_layout& slip,
                     paper_ticket const& t,
                     paper_order const& order,
                     ticket_labels const& l) {
  slip.add_centered(order.operator_name, 10, true);
  slip.add_rule();
  slip.add_pair(t.service, t.date, 14, true);
  slip.add_space(3);
  slip.add_pair(t.from, t.departs, 13, true);
  slip.add_text(t.from_other, 8);
  slip.add_pair("→ " + t.to, t.arrives, 13, true);
  slip.add_text(t.to_other, 8);
  for (auto const& change : t.changes) {
    slip.add_text(change, 9, true);
  }
  slip.add_rule();
  slip.add_pair(l.place, t.place_class);
  slip.add_pair("", t.place, 11, true);
  slip.add_pair(l.passenger, t.passenger.empty() ? "–" : t.passenger);
  if (!t.document.empty()) {
    slip.add_pair("", t.document);
  }
  slip.add_pair(l.price, t.passenger_kind + "  " + t.price);
  for (auto const& [label, amount] : t.taxes) {
    slip.add_pair(label, amount, 8);
  }
  for (auto const& detail : t.details) {
    slip.add_text(detail, 9, true);
  }
  slip.add_pair(l.reference, order.reference, 11, true);
  slip.add_barcode(t.barcode);
  slip.add_centered(t.number, 7);
  if (t.is_test) {
    slip.add_centered(l.test, 10, true);
  }
  slip.add_centered(t.proof, 7.5);
  if (!t.document.empty()) {
    slip.add_centered(l.note, 7.5);
  }
}

void add_receipt(slip_layout& slip,
                 paper_order const& order,
                 cash_receipt const& receipt,
                 paper_language language) {
  auto const t = translator{language};
  auto const is_cash =
      std::ranges::all_of(receipt.lines, [](auto const& each) { return each.tender.empty(); });
  slip.add_text(t(is_cash ? "receipt.cash_title" : "receipt.title"), 13, true);
  slip.add_text(order.operator_name);
  auto const& seller = receipt.seller;
  if (seller.name != order.operator_name) slip.add_text(seller.name, 8);
  slip.add_text(seller.address, 8);
  if (!seller.tax_number.empty()) {
    slip.add_text(t("invoice.tax_number") + " " + seller.tax_number, 8);
  }
  slip.add_pair(ticket_labels_in(language).reference, order.reference, 10, true);
  slip.add_rule();
  if (receipt.is_unavailable) {
    return slip.add_text(t("receipt.unavailable"), 9, true);
  }
  for (auto const& line : receipt.lines) {
    slip.add_pair(receipt_label(t, line), line.amount, 10, true);
    if (line.is_on_account) slip.add_text(line.tender_name, 9);
    slip.add_text(line.time, 8);
  }
  for (auto const& [label, amount] : receipt.elsewhere) {
    slip.add_pair(label, amount, 10, true);
  }
  if (!receipt.total.empty()) {
    slip.add_rule();
    slip.add_pair(t("invoice.total"), receipt.total, 11, true);
  }
  for (auto const& [label, amount] : receipt.taxes) {
    slip.add_pair(label, amount);
  }
  if (receipt.is_void) {
    slip.add_text(t("receipt.voided"), 10, true);
  }
  if (!receipt.tendered.empty()) {
    slip.add_rule();
    slip.add_pair(t("receipt.tendered"), receipt.tendered);
    slip.add_pair(t("receipt.change"), receipt.change);
  }
  slip.add_rule();
  if (std::ranges::any_of(receipt.lines, &cash_receipt::line::is_on_account)) {
    slip.add_text(t("receipt.on_account"), 9);
  }
  if (!receipt.reseller.empty()) {
    slip.add_text(t("receipt.reseller", {{"name", receipt.reseller}}), 9);
  }
  slip.add_text(t("receipt.note"), 7.5);
}

}  // namespace

std::string counter_pdf(paper_order const& order,
                        cash_receipt const& receipt,
                        paper_language language,
                        paper_size paper) {
  auto const& labels = ticket_labels_in(language);
  return pdf_drawn(labels.title, [&](page_pen& pen) {
    auto y = 0.0;
    if (paper == paper_size::roll) {
      for (auto const& ticket : order.tickets) {
        if (&ticket != &order.tickets.front()) {
          pen.next_page();
        }
        auto slip = slip_layout{pen, paper};
        add_roll_ticket(slip, ticket, order, labels);
        slip.draw();
      }
    } else if (!order.tickets.empty()) {
      y = draw_tickets(pen, order, language);
    }
    if (order.card) {
      if (!order.tickets.empty()) {
        pen.next_page();
      }
      auto slip = slip_layout{pen, paper};
      add_card(slip, *order.card, order, language);
      slip.draw();
      y = kPageHeight;  // a gift card is given away without its receipt
    }
    if (receipt.lines.empty() && !receipt.is_unavailable) {
      return;
    }
    constexpr auto kReceiptGap = 10.0;
    constexpr auto kReceiptBottom = kPageHeight - 42;
    auto slip = slip_layout{pen, paper};
    add_receipt(slip, order, receipt, language);
    y += kReceiptGap;
    if ((order.card || !order.tickets.empty()) &&
        (paper == paper_size::roll || y + slip.height() > kReceiptBottom)) {
      pen.next_page();
      y = 0;
    }
    slip.draw(y);
  });
}

}  // namespace chepiao
