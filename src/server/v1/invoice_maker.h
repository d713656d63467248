#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/tax.h"
#include "retail/documents/invoice_terms.h"
#include "retail/documents/paper_invoice.h"
#include "sales/command/reply.h"

namespace chepiao::api::v1 {

struct invoice_request {
  invoice_party buyer;
  language in{};
};

// What is to be written so that the invoices of an order say what it stands for: nothing, an
// invoice, a credit note, or both when it is made out to somebody else or the seller's details
// were corrected. Pure.
class invoice_maker {
 public:
  struct invoiced_amount {
    minor_units gross{};
    minor_units net{};
  };
  using amounts_by_rate = std::map<tax_rate, invoiced_amount>;

  // `kept`: oldest first. `date`: of today, 2026-11-23.
  invoice_maker(invoice_terms const&,
                timetable const&,
                std::vector<paper_invoice> const& kept,
                std::string date);

  std::vector<paper_invoice> next(order_view const&, std::optional<invoice_request> const&) const;

 private:
  paper_invoice invoice_for(order_view const&,
                            invoice_request const&,
                            std::vector<invoice_line>) const;
  paper_invoice note_on(paper_invoice const& open,
                        amounts_by_rate const&,
                        std::string const& text) const;

  std::string credit_text(order_view const&, paper_invoice const& open) const;

  invoice_terms const& terms_;
  timetable const& schedule_;
  std::string date_;
  std::optional<paper_invoice> open_;  // the last invoice
  amounts_by_rate left_;               // of it, credit notes taken off
  std::string credited_;               // the texts of those notes, each followed by ";"
};

}  // namespace chepiao::api::v1
