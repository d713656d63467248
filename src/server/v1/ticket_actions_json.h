#pragma once

#include <vector>

#include "server/endpoint/booking_access.h"

namespace chepiao::api::v1 {

// Requires a booking that was loaded with its actions.
std::vector<contract::TicketActions> ticket_actions_json(public_context const&,
                                                         found_booking const&);

}  // namespace chepiao::api::v1
