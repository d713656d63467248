#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

namespace chepiao::gtfs_rt {

class TripDescriptor;

// Values of schedule_relationship, for trips and for stops.
constexpr auto kScheduled = 0;
constexpr auto kTripCanceled = 3;
constexpr auto kTripDeleted = 7;
constexpr auto kStopSkipped = 1;
constexpr auto kStopWithoutData = 2;

// The services and stations of a timetable by the ids that a realtime feed uses: those of the GTFS
// feed that was imported, or of the one that chepiao publishes. The timetable outlives it.
class feed_ids {
 public:
  explicit feed_ids(timetable const&);

  timetable const& schedule() const { return schedule_; }
  // Null if the trip is unknown, or if several agencies use its id.
  service const* trip(TripDescriptor const&) const;
  // The service that runs the trip that day: itself, or the one that a draft gave that day. Null if
  // the trip does not run.
  service const* on_day(service const&, service_day) const;
  std::optional<station_id> stop(std::string_view stop_id) const;

 private:
  struct trip_entry {
    service const* run = nullptr;  // null: ambiguous
    std::size_t colons = 0;        // in the part of the key before the trip id; the fewest win
  };
  void add_key(std::string_view key, service const&);
  service const* find_trip(std::string_view) const;

  timetable const& schedule_;
  std::unordered_map<std::string_view, trip_entry> trips_;
  std::unordered_map<std::string_view, station_id> platforms_;
};

}  // namespace chepiao::gtfs_rt
