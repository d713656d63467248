#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "agency/host/host.h"
#include "agency/host/pnr.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/orders/order_service.h"

// The booking core as a session sees it: asked, and waited for. Only for threads that may block.

namespace chepiao::host {

struct draft;

// `name` is unique among the commands of the account; `meaning` holds no personal data.
sales::request_key command_key(std::string_view name, std::string_view meaning);

result<reply> place_order(parts const&, sales::request_key const&, sales::order_request);
result<reply> submit(parts const&, sales::request_key const&, sales::order_command);
result<quote_view> cost_of(parts const&, sales::order_request);
result<quote_view> cost_of(parts const&, refund_tickets);

// The order for the legs of a new booking.
sales::order_request order_request_of(draft const&,
                                      order_id,
                                      account_id,
                                      std::vector<passenger_ref>);

// The id of the order that replaces an unpaid one when passengers leave it. Derived, so that a PNR
// finds its new order even if the process ends before that is recorded.
order_id successor_of(order_id);

// As it is now, also when the core has put it away. Refusals: unknown_order, overloaded.
result<order_view> find_order(parts const&, order_id, account_id);

}  // namespace chepiao::host
