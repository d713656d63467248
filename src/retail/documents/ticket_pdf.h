#pragma once

#include <string>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

// The tickets as an A4 PDF, each with its barcode as squares that print sharply. No text is cut: a
// ticket with long names grows, so a page holds up to three. Throws std::runtime_error.
std::string pdf_of(paper_order const&, paper_language);

}  // namespace chepiao
