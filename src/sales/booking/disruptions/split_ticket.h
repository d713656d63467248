#pragma once

#include <utility>

#include "sales/event/event.h"

namespace chepiao {

// A ticket's parts before and after a stop between its ends. They share its price and discounts by
// scheduled time. The rest takes the ride of a pass, so that its refund gives the ride back.
std::pair<held_ticket, held_ticket> split_ticket(held_ticket const&, itinerary const&, stop_index);

}  // namespace chepiao
