#pragma once

#include "agency/directory/sale_rows.h"
#include "agency/dispatch/ids.h"
#include "agency/service/account_sales.h"
#include "contract/schemas/Money.h"
#include "server/endpoint/endpoint_table.h"

// The counter's operations that work differently for a reseller. Every function blocks.

namespace chepiao::api::resellers {

// Refusal: not_allowed, for a caller without terms.
result<offices::sales_terms> own_terms(request_context const&);
// Refusal: reseller_suspended.
result<void> check_may_sell(request_context const&, offices::sales_terms const&);

// An order never becomes payable again, so the engine can only replay or refuse any other's
// payment.
bool is_payable(order_view const&);
// Submits the payment of what is due, once for the caller's Idempotency-Key.
result<reply> pay_from_account(request_context const&,
                               account_id payer,
                               order_view const&,
                               payment_id);
// With the amounts that are available and missing, if the payer's funds were too low.
api_error refusal_of_sale(request_context const&,
                          account_id payer,
                          agency::account_sale_error const&);

// Brings the ledger up to date with refunds and unfinished charges.
void catch_up_funds(request_context const&);

// In the ledger's currency.
contract::Money funds_json(request_context const&, agency::fine_units);

// Payment, void and search. Behind restrict_to_own_sales().
void add_counter_endpoints(endpoint_table&);

}  // namespace chepiao::api::resellers
