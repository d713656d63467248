#pragma once

#include <span>
#include <string>

#include "retail/documents/paper_invoice.h"

namespace chepiao {

// An invoice and the credit notes to it as one PDF, each on pages of its own, in Chinese and
// English at once. Throws std::runtime_error.
std::string pdf_of(std::span<paper_invoice const>);

}  // namespace chepiao
