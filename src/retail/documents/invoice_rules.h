#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "retail/documents/invoice_terms.h"
#include "retail/documents/paper_invoice.h"

// The requirements of EN 16931 on the details of sellers and buyers.

namespace chepiao {

// The code that EN 16931 has for a country, or nothing if it has none (BR-CL-14). Accepts ISO
// 3166-1 codes in either case, and the customary UK, EL and XK.
std::optional<std::string> en16931_country(std::string_view code);

// Whether a tax number is a VAT identifier, which begins with a country prefix (BR-CO-09).
bool is_vat_identifier(std::string_view tax_number);

// What keeps a seller's invoices from conforming, as messages that name the key in invoices.toml.
std::vector<std::string> seller_problems(invoice_party const& seller, bool is_taxed);
std::vector<std::string> seller_problems(invoice_terms const&);

}  // namespace chepiao
