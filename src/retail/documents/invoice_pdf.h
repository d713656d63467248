#pragma once

#include <span>
#include <string>

#include "retail/documents/paper_invoice.h"

namespace chepiao {

// An invoice and the credit notes to it as one PDF, each on pages of its own and in its own
// language. Throws std::runtime_error.
std::string pdf_of(std::span<paper_invoice const>);

}  // namespace chepiao
