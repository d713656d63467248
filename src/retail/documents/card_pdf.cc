#include "retail/documents/card_pdf.h"

#include "retail/documents/slip_layout.h"
#include "retail/documents/ticket_pdf.h"

namespace chepiao {

void add_card(slip_layout& slip,
              paper_card const& card,
              paper_order const& order,
              paper_language language) {
  auto const& labels = ticket_labels_in(language);
  slip.add_centered(order.operator_name, 10, true);
  slip.add_rule();
  slip.add_centered(card.title, 10);
  slip.add_centered(card.name, 18, true);
  slip.add_rule();
  for (auto const& [label, value] : card.rows) {
    slip.add_pair(label, value, 10);
    slip.add_space(2);
  }
  slip.add_pair(labels.reference, order.reference, 10);
  slip.add_rule();
  if (!card.barcode.empty()) {
    slip.add_barcode(card.barcode);
  }
  slip.add_centered(card.code, 12, true);
  slip.add_space(6);
  if (card.is_test) {
    slip.add_centered(labels.test, 10, true);
  }
  slip.add_centered(card.note, 8);
}

std::string card_pdf(paper_card const& card, paper_order const& order, paper_language language) {
  return pdf_drawn(card.title, [&](page_pen& pen) {
    auto slip = slip_layout{pen, paper_size::a4};
    add_card(slip, card, order, language);
    slip.draw();
  });
}

}  // namespace chepiao
