#pragma once

#include <cstddef>
#include <vector>

#include "catalog/fare/tariff.h"

namespace chepiao {

// The public adult price of a ride on the given day; nothing if it has none in that class.
std::optional<minor_units> ride_price(tariff const&,
                                      timetable const&,
                                      service const&,
                                      service_day,
                                      stop_index from,
                                      stop_index to,
                                      place_class_id);

// A service on which some stops, or all, cannot be booked for lack of a fare.
struct unpriced_service {
  service_id id{};
  bool has_no_fare = false;        // at all; then the lists are empty
  std::vector<station_id> from{};  // stops from which no ride has a fare
  std::vector<station_id> to{};    // and those to which none has
};

// Of the services that run today or later, in order of id.
std::vector<unpriced_service> unpriced_services(tariff const&, timetable const&, service_day today);

}  // namespace chepiao
