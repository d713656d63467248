#pragma once

// What a trip update says about the stops of its departure.

#include <optional>
#include <vector>

#include "planning/realtime/feed_ids.h"
#include "sales/command/command.h"
#include "sales/event/departure_status.h"

namespace chepiao::gtfs_rt {

class TripUpdate;

using stop_reports = std::vector<report_running::stop_report>;

// Nothing for a time that is absent or beyond belief.
std::optional<instant> instant_of(std::int64_t posix_time);

// The status that follows from the update, where `announced` is the present one.
departure_status read_stop_updates(TripUpdate const&,
                                   feed_ids const&,
                                   dated_trip const&,
                                   departure_status const& announced,
                                   instant now);

// The reports that change `announced` into `wanted`. Empty if they would change nothing.
stop_reports reports_for(service const&,
                         departure_status const& announced,
                         departure_status wanted);

// The status as the engine would store it.
departure_status settled(departure_status next, departure_status const& before, service const&);

}  // namespace chepiao::gtfs_rt
