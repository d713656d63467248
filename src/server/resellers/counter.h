#pragma once

#include "agency/directory/sale_rows.h"
#include "agency/dispatch/ids.h"
#include "contract/schemas/Money.h"
#include "server/endpoint/endpoint_table.h"

// The counter's operations that work differently for a reseller. Every function blocks.

namespace chepiao::api::resellers {

// Refusal: not_allowed, for a caller without terms.
result<offices::sales_terms> own_terms(request_context const&);
// Refusal: reseller_suspended.
result<void> check_may_sell(request_context const&, offices::sales_terms const&);

// Brings the ledger up to date with refunds and unfinished charges.
void catch_up_funds(request_context const&);

// In the ledger's currency.
contract::Money funds_json(request_context const&, agency::fine_units);

// Payment, void and search. Behind restrict_to_own_sales().
void add_counter_endpoints(endpoint_table&);

}  // namespace chepiao::api::resellers
