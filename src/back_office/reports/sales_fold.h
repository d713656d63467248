#pragma once

#include "back_office/accounting/books_basis.h"
#include "back_office/reporting/reporting_fold.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::reports {

// The fold behind the reports and the books. It mirrors the ledger's accounts of revenue, fees,
// reversals and vouchers by day in the operator's zone. A start with another zone rebuilds it. The
// catalog outlives it.
// Only a demo or staging server counts test orders in its reports.
fold_definition sales_fold(live_catalog const&,
                           accounting::books_basis const&,
                           bool counts_test_orders);

}  // namespace chepiao::reports
