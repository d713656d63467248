#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "catalog/bundle/single_departures.h"
#include "planning/realtime/feed_ids.h"

namespace chepiao::gtfs_rt {

class TripUpdate;

// The id under which a feed speaks of a trip that it adds or duplicates.
std::string_view added_trip_id(TripUpdate const&);
std::string const& added_trip_date(TripUpdate const&);
std::string const& added_trip_start(TripUpdate const&);

// Whether an added trip has the id of a scheduled one and another start_time, which is the older
// way to say DUPLICATED.
bool is_copy_under_same_id(TripUpdate const&, feed_ids const&);
// The id under which such a copy is stored; empty without a start_time.
std::string copy_key(TripUpdate const&);

// The extra departure for an added trip, or why there is none. A copy without a date runs on the
// day of `about`.
std::expected<extra_departure, std::string_view> read_added_trip(TripUpdate const&,
                                                                 feed_ids const&,
                                                                 instant about);

}  // namespace chepiao::gtfs_rt
