#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sales/booking/orders/check_leg.h"
#include "sales/event/event.h"
#include "sales/offer/rules.h"

namespace chepiao {

// How many may stand in the class at once, as long as nobody held from the departure.
std::uint16_t standing_places(selling_rules const&, class_seats const&);

// What of each class the formation has to sell.
std::vector<departure_opened::class_stock> stock_of(selling_rules const&, formation const&);

// How the departure gets its stock, by the timetable of this moment.
departure_opened opening_of(selling_rules const&, service const&, departure_id);

// Departures without stock, or with empty stock of another layout, get theirs first.
void add_openings(selling_rules const&, std::span<leg_place const>, std::vector<event>&);

}  // namespace chepiao
