#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "catalog/timetable/stop_lookup.h"
#include "catalog/timetable/timetable.h"

namespace chepiao::gtfs_rt {

class TripDescriptor;

// Values of schedule_relationship, for trips and for stops.
constexpr auto kScheduled = 0;
constexpr auto kTripAdded = 1;
constexpr auto kTripUnscheduled = 2;
constexpr auto kTripCanceled = 3;
constexpr auto kTripReplacement = 5;
constexpr auto kTripDuplicated = 6;
constexpr auto kTripDeleted = 7;
constexpr auto kTripNew = 8;
constexpr auto kStopSkipped = 1;
constexpr auto kStopWithoutData = 2;

// A service under one of its trip keys.
struct known_trip {
  service const* run = nullptr;
  std::string_view key;
};

// A trip on one day.
struct dated_trip {
  known_trip trip;
  service const* run = nullptr;  // the trip's service, or the one that staff gave that day
  service_day day;
  bool is_day_before = false;  // staff have shifted it back over midnight

  departure_id id() const { return {run->id, day}; }
};

// The services and stations of a timetable by the ids that a realtime feed uses: those of the GTFS
// feed that was imported, or of the one that chepiao publishes. The timetable outlives it.
class feed_ids {
 public:
  explicit feed_ids(timetable const&);

  timetable const& schedule() const { return schedule_; }

  // The trips of the timetable that it may mean, by its id, or else by its route and start.
  std::vector<known_trip> trips(TripDescriptor const&) const;
  // The extra departures that a feed has added under this id.
  std::vector<known_trip> added_trips(std::string_view trip_id) const;
  // The one of them that runs that day. Nothing if none does, or several.
  std::optional<dated_trip> on_day(std::span<known_trip const>, service_day) const;

  std::optional<station_id> stop(std::string_view stop_id) const { return stops_(stop_id); }

  // The running services by gtfs_route_id().
  std::map<std::string, std::vector<service const*>, std::less<>> const& routes() const {
    return routes_;
  }

 private:
  struct trip_entry {
    std::size_t colons = 0;  // in the part of the key before the trip id; the fewest win
    std::vector<known_trip> trips{};
  };

  void add_key(std::string_view key, service const&);
  std::vector<known_trip> find_trips(std::string_view id) const;
  std::vector<known_trip> find_by_start(TripDescriptor const&) const;

  timetable const& schedule_;
  stop_lookup stops_;
  std::unordered_map<std::string_view, trip_entry> trips_;
  std::unordered_multimap<std::string_view, service const*> added_;
  // Departures that were shifted to the day before, by the key of their trip.
  std::unordered_multimap<std::string_view, service const*> shifted_;
  std::map<std::string, std::vector<service const*>, std::less<>> routes_;
};

}  // namespace chepiao::gtfs_rt
