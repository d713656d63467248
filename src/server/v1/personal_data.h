#pragma once

#include <functional>

#include "contract/schemas/PersonalData.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

// Visits the account's orders, newest first. False if there are too many to visit all. Blocks.
bool visit_account_orders(request_context const&,
                          account_id,
                          std::function<void(order_view const&)> const&);

// All that is stored about an account, as a download. Refusals: `if_missing`, overloaded. Blocks.
result<with_headers<contract::PersonalData>> export_personal_data(request_context const&,
                                                                  account_id,
                                                                  refusal_id if_missing);

}  // namespace chepiao::api::v1
