#pragma once

#include "back_office/reporting/reporting_fold.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::reports {

// The fold behind the reports. It mirrors the ledger's accounts of revenue, fees, reversals and
// vouchers by day in the operator's zone. A start with another zone rebuilds it. The catalog
// outlives it.
fold_definition sales_fold(live_catalog const&);

}  // namespace chepiao::reports
