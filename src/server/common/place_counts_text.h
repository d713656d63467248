#pragma once

#include <string>

#include "sales/availability/place_counts.h"

namespace chepiao::api {

// "available":12, and where the class lets people stand "standing":3, and where no seat is free
// all the way "relay":2: in so many parts seats are.
void append_places(std::string&,
                   place_counts const&,
                   service const&,
                   class_seats const&,
                   stop_index from,
                   stop_index to);

}  // namespace chepiao::api
