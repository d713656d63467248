#pragma once

#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

// One service on one day between two of its stops.
struct direct_journey {
  departure_id departure;  // its day is the day at the service's first stop
  stop_index from{};
  stop_index to{};
  instant departs{};  // as timetable::departs_at(from)
  instant arrives{};  // as timetable::arrives_at(to)
};

// All departures that leave any of `from` on the calendar day `date` (the local date at that
// station) and reach any of `to`, boarding and alighting allowed, in order of departure
// time, then of service id. At most one pair of stops per departure: the last boarding before the
// first alighting.
std::vector<direct_journey> direct_journeys(timetable const&,
                                            std::vector<station_id> const& from,
                                            std::vector<station_id> const& to,
                                            service_day date);

// The same, after the journeys of the evening before if `date` has just begun: a delay may have
// carried them past midnight.
std::vector<direct_journey> journeys_to_catch(timetable const&,
                                              std::vector<station_id> const& from,
                                              std::vector<station_id> const& to,
                                              service_day date,
                                              instant now);

// The most direct journeys that one response shows: more than one a minute, all day.
inline constexpr auto kDirectJourneysShownMax = std::size_t{1'500};

// Cuts a list from direct_journeys() to that size, first by those that have left. True if it had to
// cut any that are still to leave.
bool cut_direct_journeys(std::vector<direct_journey>&, instant now);

// place_index::search() on the timetable's stations.
std::vector<station_id> find_stations(timetable const&,
                                      std::string_view text,
                                      std::size_t limit = 20);

// The stations where most services call, the busiest first; none where nothing calls.
std::vector<station_id> busiest_stations(timetable const&, std::size_t limit = 20);

// The stations of place_index::resolve(): a code means that station, a city's name all stations of
// the city, and any other name the station so called. The other stops of their places follow.
// Empty: unknown or ambiguous.
std::vector<station_id> resolve_place(timetable const&, std::string_view code_or_name);

}  // namespace chepiao
