#pragma once

#include <string>

#include "retail/documents/paper_invoice.h"

namespace chepiao {

// As data for the buyer's bookkeeping: EN 16931 in the syntax of UBL 2.1 (ISO/IEC 19845), an
// Invoice or a CreditNote.
std::string ubl_of(paper_invoice const&);

}  // namespace chepiao
