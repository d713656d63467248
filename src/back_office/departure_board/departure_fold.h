#pragma once

#include "back_office/reporting/reporting_fold.h"

namespace chepiao {

// The fold that keeps the tables of departure_rows.h. Test tickets count while they hold seats, and
// afterwards only on a demo or staging server.
fold_definition departure_fold_definition(bool counts_test_orders);

}  // namespace chepiao
