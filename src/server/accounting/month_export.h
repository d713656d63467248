#pragma once

#include <string>

#include "back_office/accounting/book_month.h"
#include "platform/base/language.h"
#include "server/endpoint/context.h"

namespace chepiao::api::books {

// A month's postings, totals, tax and invoices as a zip archive. Blocks. Refusals:
// report_not_ready, month_export_too_large.
result<std::string> export_month(request_context const&,
                                 accounting::book_month const&,
                                 accounting::chart const&,
                                 language);

}  // namespace chepiao::api::books
