#pragma once

#include <span>
#include <vector>

#include "agency/directory/billing_rows.h"

namespace chepiao::api::resellers {

// A monthly invoice or credit note, and what is unpaid of it.
struct open_invoice {
  offices::billed_month month;
  minor_units open{};

  bool is_overdue(service_day today) const { return open > minor_units{} && month.due_on < today; }
};

// One for each month that has a document, oldest first. A credit note settles the invoice that it
// corrects, and a payment the one whose number is in its reference. What is left of them settles
// the oldest. Pure.
std::vector<open_invoice> open_invoices(std::span<offices::billed_month const>,
                                        std::span<offices::billing_payment const>);

}  // namespace chepiao::api::resellers
