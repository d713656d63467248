#include "retail/realtime/feed_ids.h"

#include <cstdint>
#include <string>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kKeyColonsMax = std::size_t{4};

}  // namespace

feed_ids::feed_ids(timetable const& schedule) : schedule_{schedule} {
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) {
      continue;
    }
    add_key(run.key, run);
    for (auto const& key : run.other_keys) {
      add_key(key, run);
    }
  }
  for (auto i = std::uint32_t{0}; i < schedule.stations.size(); ++i) {
    for (auto const& id : schedule.stations[i].stop_ids) {
      platforms_.emplace(id, station_id{i});
    }
  }
}

// An imported trip has the key "gtfs:AGENCY:TRIP". Both ids may contain colons, so the trip id may
// begin after any of the first few.
void feed_ids::add_key(std::string_view key, service const& run) {
  auto const colons_max = key.starts_with("gtfs:") ? kKeyColonsMax : 0;
  for (auto colons = std::size_t{0}; colons <= colons_max; ++colons) {
    if (colons != 1) {
      auto& entry = trips_.try_emplace(key, trip_entry{&run, colons}).first->second;
      if (colons < entry.colons) {
        entry = {&run, colons};
      } else if (colons == entry.colons && entry.run != &run) {
        entry.run = nullptr;
      }
    }
    auto const at = key.find(':');
    if (at == std::string_view::npos) {
      return;
    }
    key.remove_prefix(at + 1);
  }
}

service const* feed_ids::find_trip(std::string_view id) const {
  auto const found = trips_.find(id);
  return found != trips_.end() ? found->second.run : nullptr;
}

service const* feed_ids::trip(TripDescriptor const& trip) const {
  if (auto const* const run = find_trip(trip.trip_id())) {
    return run;
  }
  // Each departure of a trip in frequencies.txt is a service of its own.
  auto const starts = parse_time(trip.start_time());
  return starts ? find_trip(fmt::format("{}@{}", trip.trip_id(), *starts)) : nullptr;
}

service const* feed_ids::on_day(service const& run, service_day day) const {
  if (schedule_.runs({run.id, day})) {
    return &run;
  }
  auto const* const own = find_trip(fmt::format("{}@{}", run.key, to_compact_text(day)));
  return own != nullptr && schedule_.runs({own->id, day}) ? own : nullptr;
}

std::optional<station_id> feed_ids::stop(std::string_view stop_id) const {
  auto const found = platforms_.find(stop_id);
  return found != platforms_.end() ? found->second : schedule_.station_by_code(stop_id);
}

}  // namespace chepiao::gtfs_rt
