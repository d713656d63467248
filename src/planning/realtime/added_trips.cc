#include "planning/realtime/added_trips.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "planning/realtime/stop_updates.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kTripIdBytesMax = std::size_t{200};
constexpr auto kNumberBytesMax = std::size_t{40};

using added_or_cause = std::expected<extra_departure, std::string_view>;

// The services that go from one station to the other, with the distance on each.
std::vector<std::pair<service const*, std::int32_t>> rides_between(timetable const& schedule,
                                                                   station_id from,
                                                                   station_id to) {
  auto out = std::vector<std::pair<service const*, std::int32_t>>{};
  for (auto const boarding : schedule.lookup->boardings[position(from)]) {
    auto const& run = *schedule.find(boarding.service);
    auto const rest = std::span{run.calls}.subspan(position(boarding.stop));
    if (auto const end = std::ranges::find(rest, to, &call::at); end != rest.end()) {
      out.emplace_back(
          &run, run.distance_usable ? end->distance_m - rest.front().distance_m : kNoDistance);
    }
  }
  return out;
}

// Fares by distance need it, and other trains know it.
void measure_like_others(timetable const& schedule, std::vector<call>& calls) {
  calls.front().distance_m = 0;
  for (auto i = std::size_t{1}; i < calls.size(); ++i) {
    auto const rides = rides_between(schedule, calls[i - 1].at, calls[i].at);
    auto const known =
        std::ranges::find_if(rides, [](auto const& ride) { return ride.second != kNoDistance; });
    if (known == rides.end()) {
      return;
    }
    calls[i].distance_m = calls[i - 1].distance_m + known->second;
  }
}

// A feed does not say which vehicle runs, so it is the smallest of the route.
service const* model_for(TripDescriptor const& trip,
                         feed_ids const& ids,
                         std::vector<call> const& calls) {
  auto candidates = std::vector<service const*>{};
  if (auto const route = ids.routes().find(trip.route_id()); route != ids.routes().end()) {
    candidates = route->second;
  } else {
    for (auto const& ride : rides_between(ids.schedule(), calls.front().at, calls.back().at)) {
      candidates.push_back(ride.first);
    }
  }
  auto const seats = [&](service const* run) {
    return ids.schedule().formation_of(*run).seat_count();
  };
  return candidates.empty() ? nullptr : std::ranges::min(candidates, {}, seats);
}

std::optional<instant> planned_time(StopTimeEvent const& event) {
  auto const scheduled = instant_of(event.scheduled_time());
  return scheduled ? scheduled : instant_of(event.time());
}

added_or_cause new_trip(TripUpdate const& update, feed_ids const& ids) {
  auto calls = std::vector<call>{};
  auto times = std::vector<instant>{};  // the arrival and the departure of each
  for (auto const& each : update.stop_time_update()) {
    if (each.schedule_relationship() == kStopSkipped) {
      continue;
    }
    auto const station = ids.stop(each.stop_id());
    auto const arrives = planned_time(each.arrival());
    auto const departs = planned_time(each.departure());
    if (!station || ids.schedule().find(*station)->is_deleted || (!arrives && !departs)) {
      return std::unexpected{"an added trip has an unknown stop, or a stop without a time"};
    }
    calls.push_back({.at = *station});
    times.push_back(arrives ? *arrives : *departs);
    times.push_back(departs ? *departs : *arrives);
  }
  if (calls.size() < 2 || calls.size() > timetable_builder::kCallsMax ||
      !std::ranges::is_sorted(times)) {
    return std::unexpected{"an added trip needs 2 to 1,000 stops with rising times"};
  }
  auto const* const model = model_for(update.trip(), ids, calls);
  if (model == nullptr) {
    return std::unexpected{"an added trip has no known route"};
  }
  auto const& schedule = ids.schedule();
  auto const day_start = [&](service_day day) {
    return schedule.departs_at(*model, day, {}) - seconds{departure_s(model->calls.front())};
  };
  auto day =
      parse_compact_service_day(update.trip().start_date()).value_or(schedule.today(times.front()));
  day = update.trip().start_date().empty() && times.front() < day_start(day) ? day + -1 : day;
  if (times.front() < day_start(day) ||
      times.back() > day_start(day) + seconds{timetable_builder::kLatestTimeS}) {
    return std::unexpected{"an added trip has times that do not fit its start_date"};
  }
  for (auto i = std::size_t{0}; i < times.size(); ++i) {
    (i % 2 == 0 ? calls[i / 2].arrives_s : calls[i / 2].departs_s) =
        static_cast<std::int32_t>(std::chrono::floor<seconds>(times[i] - day_start(day)).count());
  }
  measure_like_others(schedule, calls);
  return extra_departure{.like = model->id,
                         .day = day,
                         .calls = std::move(calls),
                         .number = {},
                         .formation = model->formation};
}

added_or_cause duplicated_trip(TripUpdate const& update,
                               feed_ids const& ids,
                               std::optional<service_day> day) {
  auto const originals = ids.trips(update.trip());
  auto const starts = parse_time(added_trip_start(update));
  if (originals.empty() || !day || !starts) {
    return std::unexpected{
        "a duplicated trip needs a known trip_id, and a start_date and start_time of its own"};
  }
  auto const& run = *originals.front().run;
  auto out = extra_departure{
      .like = run.id, .day = *day, .calls = run.calls, .number = {}, .formation = run.formation};
  out.calls.front().departs_s = departure_s(run.calls.front());
  out.calls.front().arrives_s = kNoTime;
  shift_times(out.calls, *starts - out.calls.front().departs_s);
  if (departure_s(out.calls.back()) > timetable_builder::kLatestTimeS) {
    return std::unexpected{"a duplicated trip starts too late in its day"};
  }
  return out;
}

}  // namespace

std::string_view added_trip_id(TripUpdate const& update) {
  return update.trip().schedule_relationship() == kTripDuplicated
             ? update.trip_properties().trip_id()
             : update.trip().trip_id();
}

std::string const& added_trip_start(TripUpdate const& update) {
  return update.trip().schedule_relationship() == kTripDuplicated
             ? update.trip_properties().start_time()
             : update.trip().start_time();
}

std::string const& added_trip_date(TripUpdate const& update) {
  return update.trip().schedule_relationship() == kTripDuplicated
             ? update.trip_properties().start_date()
             : update.trip().start_date();
}

std::string copy_key(TripUpdate const& update) {
  auto const starts = parse_time(added_trip_start(update));
  return starts ? fmt::format("{}@{}", update.trip().trip_id(), *starts) : std::string{};
}

bool is_copy_under_same_id(TripUpdate const& update, feed_ids const& ids) {
  auto const originals = ids.trips(update.trip());
  auto const starts = parse_time(update.trip().start_time());
  return update.trip().schedule_relationship() != kTripDuplicated && starts && !originals.empty() &&
         std::ranges::none_of(originals, [&](known_trip const& each) {
           auto const& first = each.run->calls.front();
           return departure_s(first) / 60 == *starts / 60 || arrival_s(first) / 60 == *starts / 60;
         });
}

added_or_cause read_added_trip(TripUpdate const& update, feed_ids const& ids, instant about) {
  auto const id = added_trip_id(update);
  if (id.empty() || id.size() > kTripIdBytesMax || !is_utf8(id)) {
    return std::unexpected{"an added trip needs a trip_id of at most 200 bytes"};
  }
  auto const relationship = update.trip().schedule_relationship();
  auto const shares_id = is_copy_under_same_id(update, ids);
  auto const day = relationship == kTripAdded && added_trip_date(update).empty()
                       ? ids.schedule().today(about)
                       : parse_compact_service_day(added_trip_date(update));
  auto out = relationship == kTripDuplicated || (relationship == kTripAdded && shares_id)
                 ? duplicated_trip(update, ids, day)
                 : new_trip(update, ids);
  if (out) {
    for (auto& each : out->calls) {
      each.is_unplanned = true;
    }
    auto const& name = update.trip_properties().trip_short_name();
    auto const number = repaired_utf8(name.empty() ? id : std::string_view{name});
    out->number = blank_controls(utf8_prefix(number, kNumberBytesMax));
    out->number_assumed = name.empty();
    out->trip_id = shares_id ? copy_key(update) : std::string{id};
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
