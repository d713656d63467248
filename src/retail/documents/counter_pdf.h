#pragma once

#include <string>
#include <utility>
#include <vector>

#include "retail/documents/paper_invoice.h"
#include "retail/documents/paper_size.h"
#include "retail/documents/paper_ticket.h"

namespace chepiao {

// The money that changed hands at the counter for an order. Amounts and times are ready to print.
struct cash_receipt {
  struct line {
    std::string time;
    bool is_payout = false;
    std::string amount;
    std::string tender{};        // its code; empty: cash
    std::string tender_name{};   // empty for cash and card
    bool is_on_account = false;  // of a billing account, which `tender_name` names
  };
  std::vector<line> lines;  // none: no receipt is printed
  std::string tendered;     // for the last cash payment; empty if unknown, like `change`
  std::string change;
  bool is_unavailable = false;  // the cash records could not be read in time
  bool is_void = false;
  std::string reseller{};  // the name of the one that sold the booking, if any
  // The rest is of the whole booking, and empty on the receipt of a part.
  using labelled_amount = std::pair<std::string, std::string>;
  std::vector<labelled_amount> elsewhere{};  // with `lines`, they add up to the total
  std::string total{};
  std::vector<printed_tax> taxes{};
  invoice_party seller{};
};

// An order's usable tickets, its card and its receipt as a PDF. On a roll each has a page
// of its own. Throws std::runtime_error.
std::string counter_pdf(paper_order const&, cash_receipt const&, paper_language, paper_size);

}  // namespace chepiao
