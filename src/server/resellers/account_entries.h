#pragma once

#include <functional>

#include "back_office/accounting/entry.h"
#include "server/endpoint/context.h"

namespace chepiao::api::resellers {

// The accounting entries of the agency ledger that the sales journal lacks: payments, top-ups,
// commission, the fees of tasks, fares at other hosts, and adjustments. Together with the journal's
// sales on account and their refunds, `receivables` is minus the sum of all accounts' balances,
// rounded to the minor unit.
//
// From `begin`, and before `end`, in time order and without `day`. A past period gives the same
// entries until the retention period has passed. So `party` is a billing account's number or an
// agency user's id, never a name. Does nothing without the agency module. Blocks.
result<void> visit_account_entries(request_context const&,
                                   instant begin,
                                   instant end,
                                   std::function<void(accounting::accounting_entry)> const&);

// The `party` of an account.
std::string account_party(account_id);

}  // namespace chepiao::api::resellers
