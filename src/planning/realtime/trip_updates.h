#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "catalog/bundle/single_departures.h"
#include "planning/realtime/feed_ids.h"
#include "planning/realtime/stop_updates.h"
#include "sales/inventory/availability.h"

namespace chepiao::gtfs_rt {

class FeedMessage;

// What a feed says about one departure.
struct trip_report {
  bool is_cancelled = false;
  bool is_dated = false;  // the feed named the day
  bool skips_stops = false;
  bool is_overruled = false;  // staff have reopened what it cancels or skips
  std::string trip_id{};
  stop_reports stops{};  // in whole minutes; empty if they would not change what is announced
};

using unplanned_stops = std::map<departure_id, std::vector<unplanned_stop>>;

struct trip_reports {
  std::map<departure_id, trip_report> by_departure;
  std::vector<extra_departure> added{};   // those that the timetable lacks so far
  unplanned_stops added_stops{};          // likewise
  std::set<departure_id> unusable{};      // their updates are bad, which takes nothing back
  std::size_t unmatched = 0;              // updates for trips or days that the timetable lacks
  std::set<std::string> unmatched_ids{};  // their trip ids
  std::string defect{};                   // of the first update that no timetable could match

  bool matches_nothing() const { return by_departure.empty() && added.empty() && unmatched > 0; }
};

trip_reports read_trip_updates(FeedMessage const&,
                               feed_ids const&,
                               availability const&,
                               instant now);

}  // namespace chepiao::gtfs_rt
