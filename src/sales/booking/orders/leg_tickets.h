#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/command/command.h"
#include "sales/event/event.h"

namespace chepiao {

// Adds a ticket for each passenger on the leg, at the standard fare; of a leg on which seats are
// changed one for each part, under the same number of the leg. Refusals: no_fare, and those of
// find_seats.
result<void> add_tickets(sale const&,
                         point_of_sale const&,
                         leg_place const&,
                         std::span<passenger_ref const>,
                         leg_request const&,
                         std::uint8_t leg,
                         leg_field,
                         std::vector<held_ticket>&);

}  // namespace chepiao
