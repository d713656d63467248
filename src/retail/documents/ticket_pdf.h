#pragma once

#include <string>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

// The tickets as a PDF, A4, three to a page, each with its barcode as squares that print sharply.
// Texts are set with what fonts the machine has: for Chinese it needs some (fonts-noto-cjk). Throws
// std::runtime_error.
std::string pdf_of(paper_order const&, paper_language);

}  // namespace chepiao
