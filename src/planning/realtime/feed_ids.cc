#include "planning/realtime/feed_ids.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/bundle/service_days.h"
#include "catalog/feed/cell_values.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/route_of_service.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kKeyColonsMax = std::size_t{4};

}  // namespace

feed_ids::feed_ids(timetable const& schedule) : schedule_{schedule}, stops_{schedule} {
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) {
      continue;
    }
    add_key(run.key, run);
    if (run.is_extra && base_key(run.key) != run.key) {
      shifted_.emplace(base_key(run.key), &run);
    }
    for (auto const& key : run.other_keys) {
      if (run.is_extra) {
        added_.emplace(key, &run);
      } else {
        add_key(key, run);
      }
    }
    routes_[gtfs_route_id(run)].push_back(&run);
  }
}

// An imported trip has the key "gtfs:AGENCY:TRIP". Both ids may contain colons, so the trip id may
// begin after any of the first few.
void feed_ids::add_key(std::string_view key, service const& run) {
  auto const colons_max = key.starts_with("gtfs:") ? kKeyColonsMax : 0;
  auto id = key;
  for (auto colons = std::size_t{0}; colons <= colons_max; ++colons) {
    if (colons != 1) {
      auto& entry = trips_.try_emplace(id, trip_entry{colons}).first->second;
      if (colons < entry.colons) {
        entry = {colons};
      }
      if (colons == entry.colons) {
        entry.trips.push_back({&run, key});
      }
    }
    auto const at = id.find(':');
    if (at == std::string_view::npos) {
      return;
    }
    id.remove_prefix(at + 1);
  }
}

std::vector<known_trip> feed_ids::find_trips(std::string_view id) const {
  auto const found = trips_.find(id);
  return found != trips_.end() ? found->second.trips : std::vector<known_trip>{};
}

std::vector<known_trip> feed_ids::find_by_start(TripDescriptor const& trip) const {
  auto out = std::vector<known_trip>{};
  auto const route = routes_.find(trip.route_id());
  auto const starts = parse_time(trip.start_time());
  if (route == routes_.end() || !starts) {
    return out;
  }
  for (auto const* const run : route->second) {
    auto const fits_direction = !trip.has_direction_id() || !run->direction ||
                                *run->direction == (trip.direction_id() != 0);
    auto const& first = run->calls.front();
    if (fits_direction && (departure_s(first) == *starts || arrival_s(first) == *starts)) {
      out.push_back({run, run->key});
    }
  }
  return out;
}

std::vector<known_trip> feed_ids::trips(TripDescriptor const& trip) const {
  if (trip.trip_id().empty()) {
    return find_by_start(trip);
  }
  auto out = find_trips(trip.trip_id());
  // Each departure of a trip in frequencies.txt is a service of its own.
  if (auto const starts = parse_time(trip.start_time()); out.empty() && starts) {
    out = find_trips(fmt::format("{}@{}", trip.trip_id(), *starts));
  }
  // Several agencies may use one id.
  auto const is_elsewhere = [&](known_trip const& each) {
    return each.run->route != trip.route_id();
  };
  if (!std::ranges::all_of(out, is_elsewhere)) {
    std::erase_if(out, is_elsewhere);
  }
  return out;
}

std::vector<known_trip> feed_ids::added_trips(std::string_view trip_id) const {
  auto out = std::vector<known_trip>{};
  for (auto [at, end] = added_.equal_range(trip_id); at != end; ++at) {
    out.push_back({at->second, at->first});
  }
  return out;
}

std::optional<dated_trip> feed_ids::on_day(std::span<known_trip const> trips,
                                           service_day day) const {
  auto out = std::optional<dated_trip>{};
  for (auto const& trip : trips) {
    auto const* run = trip.run;
    if (!schedule_.runs({run->id, day})) {
      auto const own = find_trips(day_service_key(run->key, day));
      run = !own.empty() && schedule_.runs({own.front().run->id, day}) ? own.front().run : nullptr;
    }
    for (auto [at, end] = shifted_.equal_range(trip.run->key); run == nullptr && at != end; ++at) {
      if (schedule_.runs({at->second->id, day + -1})) {
        return dated_trip{trip, at->second, day + -1, true};
      }
    }
    if (run != nullptr && out && out->run != run) {
      return std::nullopt;
    }
    if (run != nullptr) {
      out = dated_trip{trip, run, day};
    }
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
