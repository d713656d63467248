#pragma once

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::api::resellers {

// Terms, accounts and statements. Only while agencies are on.
void add_endpoints(endpoint_table&);

// Parts of add_endpoints(), for billing accounts.
void add_billing_endpoints(endpoint_table&);
void add_billing_counter_endpoints(endpoint_table&);

// After all endpoints are added. Limits every operation of the role kResellerRole to its holder's
// own sales. An operation of the role that this has no rule for stops the server at start-up.
void restrict_to_own_sales(endpoint_table&);

}  // namespace chepiao::api::resellers
