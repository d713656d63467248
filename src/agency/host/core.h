#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/host/host.h"
#include "agency/host/pnr.h"
#include "agency/host/pnr_booking.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/orders/order_service.h"

// The booking core as a session sees it: asked, and waited for. Only for threads that may block.

namespace chepiao::host {

struct draft;
struct turn;

// `name` is unique among the commands of the account; `meaning` holds no personal data.
sales::request_key command_key(std::string_view name, std::string_view meaning);

result<reply> place_order(parts const&, sales::request_key const&, sales::order_request);
result<reply> submit(parts const&, sales::request_key const&, sales::order_command);
result<quote_view> cost_of(parts const&, sales::order_request);
result<quote_view> cost_of(parts const&, refund_tickets);
result<quote_view> cost_of(parts const&, change_tickets);
result<quote_view> cost_of(parts const&, change_extras);
// What makes a command keep to this quote.
quoted_cost quoted_of(turn const&, quote_view const&);

std::vector<leg_request> leg_requests_of(draft const&);
std::optional<promo_claim> promo_of(draft const&);
// Parts of the meaning of a request under a key. What release 0.3.0 could ask for keeps its text.
std::string meaning_of_legs(draft const&);
std::string meaning_of_extras(std::span<extra_request const>);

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

// The PNR's whole booking, likewise.
result<pnr_booking> find_booking(turn const&, pnr const&);

// The PNRs of the booking that this order belongs to. Refusal: overloaded.
result<std::vector<pnr>> pnrs_of_order(turn const&, order_id);

}  // namespace chepiao::host
