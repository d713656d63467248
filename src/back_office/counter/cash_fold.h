#pragma once

#include "back_office/reporting/reporting_fold.h"

namespace chepiao {

// The fold of every movement of the ledger's `counter` account, by staff member and journal
// position. It follows the transfers in sales/booking/state/apply_money.cc and apply.cc.
fold_definition cash_fold_definition();

}  // namespace chepiao
