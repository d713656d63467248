#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "catalog/fare/tax_rules.h"
#include "retail/documents/paper_invoice.h"

namespace chepiao {

// Who sells, where it is paid, and what part of a price is tax: DIR/invoices.toml
// (docs/guide/tickets-and-invoices.md).
struct invoice_terms {
  invoice_party seller;
  tax_rules taxes;
  bank_account bank{};

  // Throws std::runtime_error with the reason and where it stands.
  static invoice_terms parse(std::string_view text, std::string const& name);
  static invoice_terms load(std::filesystem::path const&);
};

}  // namespace chepiao
