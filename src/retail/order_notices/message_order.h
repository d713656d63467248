#pragma once

#include <string>

#include "notify/outbox/letter.h"
#include "retail/order_notices/booking_update.h"

namespace chepiao {

std::string topic_of_booking(order_id first_order);

// Marks a message about a booking, so that it follows the booking's earlier ones, and replaces
// those that are unsent and that it makes untrue.
void keep_in_order(outbound::letter&, booking_update const&);

}  // namespace chepiao
