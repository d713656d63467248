#pragma once

#include <optional>
#include <vector>

#include "sim/catalog/random_command.h"

// The commands of the journeys scenario. Nothing if a draw finds no route or booking.

namespace chepiao::sim::catalog {

std::vector<create_promo_code> journey_promo_codes();

// Buys, pays, changes or refunds a journey, or takes a remedy.
std::optional<drawn_command> draw_journey_sale(model const&, instant now, dice&);

// Disrupts a train that somebody has booked.
std::optional<drawn_command> draw_disruption(model const&, instant now, dice&);

}  // namespace chepiao::sim::catalog
