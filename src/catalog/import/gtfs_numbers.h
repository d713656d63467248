#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "catalog/import/gtfs_feed.h"

namespace chepiao {

// The train numbers of a feed's trips. A number is the first of these that a trip has: its
// trip_short_name, a number in its headsign, a trip id that is a number, or the route's name with
// the trip id.
class gtfs_numbers {
 public:
  struct number {
    std::string text;
    bool assumed = false;
    bool from_headsign = false;
    // Trips may be merged only if these are equal. Release 0.1.0 knew no more than this; the route
    // and the headsign divide its families further.
    std::string family;
    bool from_id = false;
  };

  // The feed must outlive this. `previous` is the timetable in use, or null.
  gtfs_numbers(gtfs_feed const&, timetable const* previous);

  number of(gtfs_trip const&) const;

 private:
  gtfs_feed const& feed_;
  bool ids_are_numbers_;
  std::set<std::string_view> not_numbers_;  // headsigns that name a line or a destination
};

}  // namespace chepiao
