#pragma once

#include <functional>

#include "contract/staff_orders.h"
#include "server/endpoint/context.h"

namespace chepiao::api::console {

// The staff's search, among the orders of the accounts that pass the test. The answer has one page,
// and says nothing of other orders. Blocks.
result<contract::OrderSearchResult> search_orders_of(request_context const&,
                                                     contract::OrderSearch const&,
                                                     std::function<bool(account_id)> const&);

}  // namespace chepiao::api::console
