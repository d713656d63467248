#pragma once

#include <optional>
#include <span>

#include <boost/container/static_vector.hpp>

#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"
#include "sales/inventory/party.h"

namespace chepiao {

// Who travels together, as places are given to them.
using travel_party = boost::container::static_vector<passenger_ref, kPartyMax>;

// The passengers of an order: each adult has at most one child on the lap; further ones get a place
// of their own and pay for it. Refusals: invalid_field (nobody, legs), too_many_passengers,
// unknown_pass, duplicate_passenger. Their types are resolved, and the holder of a pass travels on
// its document.
result<travel_party> check_party(book const&, selling_rules const&, hold_seats const&);
// The same for at most kPartyMax passengers, without the limits of an order.
result<travel_party> identify_party(book const&,
                                    selling_rules const&,
                                    std::span<passenger_ref const>,
                                    sales_channel);

// Has each child an adult who travels in the same class of the same departures, and as far? Of the
// party, or of an order of the account that they accompany. Refusals: child_alone, unknown_order.
result<void> check_company(book const&,
                           sale const&,
                           account_id,
                           std::span<passenger_ref const>,
                           std::span<leg_place const>,
                           std::optional<order_id> accompanies);

}  // namespace chepiao
