#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "retail/realtime/feed_ids.h"
#include "sales/command/command.h"
#include "sales/inventory/availability.h"

namespace chepiao::gtfs_rt {

class FeedMessage;

// What a feed says about one departure.
struct trip_report {
  bool is_cancelled = false;
  bool is_dated = false;  // the feed named the day; else it is the run nearest in time
  // In whole minutes. Empty if they would not change what is announced.
  std::vector<delay_departure::from_stop> delays{};
};

struct trip_reports {
  std::map<departure_id, trip_report> by_departure;
  std::size_t unmatched = 0;  // updates for trips or days that the timetable lacks
};

trip_reports read_trip_updates(FeedMessage const&,
                               feed_ids const&,
                               availability const&,
                               instant now);

}  // namespace chepiao::gtfs_rt
