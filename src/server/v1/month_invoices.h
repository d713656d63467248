#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "identity/accounts/invoice_book.h"
#include "retail/documents/paper_invoice.h"

namespace chepiao::api::v1 {

// A reader of the invoices and credit notes that are dated in one month, in the order of their
// numbers and without those of the test series. It holds one page at a time.
class month_invoices {
 public:
  month_invoices(invoice_book const&, std::chrono::year_month);

  // The next page, or nothing after the last. Blocks. Throws sql::error and corrupt_bytes.
  std::vector<paper_invoice> next();

 private:
  invoice_book const& stored_;
  int year_;
  std::string date_prefix_;  // "2026-11-"
  std::int64_t after_ = 0;
};

}  // namespace chepiao::api::v1
