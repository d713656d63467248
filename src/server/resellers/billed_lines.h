#pragma once

#include <span>
#include <vector>

#include "agency/directory/sale_rows.h"
#include "retail/documents/paper_invoice.h"
#include "server/endpoint/context.h"

namespace chepiao::api::resellers {

// The lines of a monthly invoice for these charges and refunds of one account, which are all of its
// month, oldest first. A booking's lines are what it stood for after its last posting of the month,
// less what it stood for before, so a later refund never reaches an earlier month. They add up to
// the postings: what a voucher or another tender paid is taken off in a line of its own.
//
// The read models must have caught up. Blocks.
std::vector<invoice_line> billed_lines(request_context const&,
                                       std::span<offices::sale_posting const>,
                                       language);

}  // namespace chepiao::api::resellers
