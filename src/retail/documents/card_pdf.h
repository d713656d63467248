#pragma once

#include <string>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

class slip_layout;

// The order's pass or voucher on an A4 page. Throws std::runtime_error.
std::string card_pdf(paper_card const&, paper_order const&, paper_language);

// The same on any slip.
void add_card(slip_layout&, paper_card const&, paper_order const&, paper_language);

}  // namespace chepiao
