#pragma once

// The stop list of a REPLACEMENT or NEW trip, which names every stop that the trip serves.

#include <cstddef>
#include <expected>
#include <string_view>
#include <vector>

#include "planning/realtime/feed_ids.h"

namespace chepiao::gtfs_rt {

class StopTimeUpdate;
class TripUpdate;

// A listed stop that the departure lacks, with times that fit between its neighbours.
struct unplanned_stop {
  std::size_t before = 0;  // the position of the call that follows it
  station_id station{};
  instant arrives{};
  instant departs{};
};

struct matched_stops {
  std::vector<StopTimeUpdate const*> by_call;  // null: it is not listed
  std::vector<unplanned_stop> unplanned{};     // in order of travel; only those that can be added
};

bool has_own_stop_list(TripUpdate const&);

// Matches as many stops as possible with the departure's calls, or says why the list is unusable.
std::expected<matched_stops, std::string_view> match_own_stops(TripUpdate const&,
                                                               feed_ids const&,
                                                               dated_trip const&,
                                                               instant now);

// Gives a running departure these calls too, as an exception of its day. It keeps its seats and
// tickets, and may get another id. Does not build the index.
void add_unplanned_stops(timetable&,
                         departure_id,
                         std::vector<unplanned_stop> const&,
                         service_day today);

bool has_unplanned_calls(service const&);
// Whether a feed has added the whole trip.
bool is_unplanned(service const&);

}  // namespace chepiao::gtfs_rt
