#pragma once

#include <optional>
#include <vector>

#include "agency/directory/billing_rows.h"
#include "retail/documents/paper_invoice.h"
#include "server/endpoint/context.h"
#include "server/resellers/account_month.h"

// The invoices of billing accounts. Months are invoiced in order, each once. Every function blocks.

namespace chepiao::api::resellers {

// The first month with sales or refunds that is over and not invoiced.
result<std::optional<account_month>> month_to_invoice(request_context const&,
                                                      offices::billing_account const&);

// Issues and emails what is due, and returns it. One call at a time. Each step can be repeated, so
// a crash issues nothing twice. Refusals: month_too_large, and temporary ones.
result<std::vector<offices::billed_month>> issue_monthly_invoices(request_context const&,
                                                                  offices::billing_account const&);

// Nothing for an unknown number, and after the retention period.
std::optional<paper_invoice> find_monthly_invoice(request_context const&,
                                                  std::string const& number);

}  // namespace chepiao::api::resellers
