#pragma once

#include <expected>
#include <string_view>

#include "catalog/bundle/single_departures.h"
#include "planning/realtime/feed_ids.h"

namespace chepiao::gtfs_rt {

class TripUpdate;

// The id under which a feed speaks of a trip that it adds or duplicates.
std::string_view added_trip_id(TripUpdate const&);

// The extra departure for such a trip, or why there is none.
std::expected<extra_departure, std::string_view> read_added_trip(TripUpdate const&,
                                                                 feed_ids const&);

}  // namespace chepiao::gtfs_rt
