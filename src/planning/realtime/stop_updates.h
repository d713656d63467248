#pragma once

// What a trip update says about the stops of its departure.

#include <expected>
#include <optional>
#include <string_view>
#include <vector>

#include "planning/realtime/feed_ids.h"
#include "planning/realtime/own_stop_list.h"
#include "sales/command/command.h"
#include "sales/event/departure_status.h"

namespace chepiao::gtfs_rt {

class StopTimeEvent;
class TripUpdate;

using stop_reports = std::vector<report_running::stop_report>;

// Nothing for a time that is absent or beyond belief.
std::optional<instant> instant_of(std::int64_t posix_time);

// The expected time in a trip with its own stop list, which needs no timetable.
std::optional<instant> own_time_of(StopTimeEvent const&);

struct reported_stops {
  departure_status status;
  std::vector<unplanned_stop> unplanned{};
};

// What the update reports, where `announced` is the present status, or why it is unusable.
std::expected<reported_stops, std::string_view> read_stop_updates(TripUpdate const&,
                                                                  feed_ids const&,
                                                                  dated_trip const&,
                                                                  departure_status const& announced,
                                                                  instant now);

// The reports that say `wanted`. Empty if they would not change `announced`.
stop_reports reports_for(service const&,
                         departure_status const& announced,
                         departure_status const& wanted);

// The status as the engine would store it.
departure_status settled(departure_status next, departure_status const& before, service const&);

}  // namespace chepiao::gtfs_rt
