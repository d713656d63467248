#pragma once

#include <span>
#include <vector>

#include <boost/json.hpp>

#include "agency/host/seats_left.h"
#include "agency/host/turn.h"

// What the agency channel sells on a train, from sales/offer, as the host shows it.

namespace chepiao::host {

// Adds the train's classes with their fares, its extras and how it runs to a line of AV's data.
void add_offers(turn const&,
                direct_journey const&,
                std::span<class_left const>,
                boost::json::object& line);

// The codes of the passenger types on sale.
boost::json::array passenger_types_json(turn const&);

// The display of FD: each fare of these trains once, and then their extras.
answer fares_page(turn const&, std::span<direct_journey const>);

}  // namespace chepiao::host
