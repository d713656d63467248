#pragma once

#include <string>

#include "notify/outbox/letter.h"
#include "retail/documents/paper_invoice.h"

namespace chepiao::api::resellers {

// The email with a monthly invoice or credit note, in its language, as PDF and XML. `open` is
// what the account's credit leaves to pay. Throws std::runtime_error.
outbound::letter invoice_email(paper_invoice const&, minor_units open, std::string to);

}  // namespace chepiao::api::resellers
