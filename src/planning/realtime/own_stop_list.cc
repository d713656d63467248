#include "planning/realtime/own_stop_list.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <ranges>
#include <utility>

#include "catalog/bundle/single_departures.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"
#include "planning/realtime/stop_updates.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

struct listed_stop {
  StopTimeUpdate const* update = nullptr;
  station_id station{};
  instant arrives{};
  instant departs{};
  std::optional<std::size_t> call{};
};

std::expected<std::vector<listed_stop>, std::string_view> listed_stops(TripUpdate const& update,
                                                                       feed_ids const& ids) {
  auto out = std::vector<listed_stop>{};
  for (auto const& each : update.stop_time_update()) {
    if (each.schedule_relationship() == kStopSkipped) {
      continue;
    }
    auto const station = ids.stop(each.stop_id());
    auto const arrives = own_time_of(each.arrival());
    auto const departs = own_time_of(each.departure());
    if (!station || ids.schedule().find(*station)->is_deleted || (!arrives && !departs)) {
      return std::unexpected{"a new or replaced trip has an unknown stop, or one without a time"};
    }
    auto const stop = listed_stop{.update = &each,
                                  .station = *station,
                                  .arrives = arrives ? *arrives : *departs,
                                  .departs = departs ? *departs : *arrives};
    if (stop.departs < stop.arrives || (!out.empty() && stop.arrives < out.back().departs)) {
      return std::unexpected{"a new or replaced trip has times that run backwards"};
    }
    out.push_back(stop);
  }
  if (out.empty() || out.size() > timetable_builder::kCallsMax) {
    return std::unexpected{"a new or replaced trip needs 2 to 1,000 stops"};
  }
  return out;
}

instant service_start_of(timetable const& schedule, service const& run, service_day day) {
  return schedule.departs_at(run, day, {}) - seconds{departure_s(run.calls.front())};
}

// The longest common subsequence. Of two calls at one station, the nearer in time is meant.
void match_calls(std::vector<listed_stop>& listed, std::vector<call> const& calls, instant start) {
  constexpr auto kMatchScore = std::int64_t{1} << 48;  // more than all differences in seconds
  auto const width = calls.size() + 1;
  auto best = std::vector<std::int64_t>((listed.size() + 1) * width);
  auto const at = [&](std::size_t i, std::size_t j) -> auto& { return best[(i * width) + j]; };
  auto const if_matched = [&](std::size_t i, std::size_t j) -> std::int64_t {
    auto const apart = std::chrono::abs(start + seconds{departure_s(calls[j])} - listed[i].departs);
    return listed[i].station == calls[j].at ? at(i + 1, j + 1) + kMatchScore - (apart / seconds{1})
                                            : -1;
  };
  for (auto i = listed.size(); i-- > 0;) {
    for (auto j = calls.size(); j-- > 0;) {
      at(i, j) = std::max({if_matched(i, j), at(i + 1, j), at(i, j + 1)});
    }
  }
  for (auto i = std::size_t{0}, j = i; i < listed.size() && j < calls.size();) {
    if (at(i, j) == if_matched(i, j)) {
      listed[i++].call = j++;
    } else if (at(i, j) == at(i + 1, j)) {
      ++i;
    } else {
      ++j;
    }
  }
}

// Each is planned as if it were as late as the known stop before it.
std::vector<unplanned_stop> unplanned_among(std::vector<listed_stop> const& listed,
                                            std::vector<call> const& calls,
                                            instant start) {
  auto out = std::vector<unplanned_stop>{};
  auto late = milliseconds{0};
  auto next = std::size_t{0};
  auto reached = start;
  auto const leaves = [&](std::size_t call) { return start + seconds{departure_s(calls[call])}; };
  for (auto each = listed.begin(); each != listed.end(); ++each) {
    if (auto const call = each->call) {
      reached = leaves(*call);
      late = each->departs - reached;
      next = *call + 1;
      continue;
    }
    auto const known = std::find_if(each, listed.end(), [](auto const& s) { return s.call; });
    auto const end = known == listed.end() ? calls.size() : known->call.value_or(0);
    for (; next < end && leaves(next) <= each->arrives - late; ++next) {
      reached = leaves(next);
    }
    auto const latest = start + seconds{next < calls.size() ? arrival_s(calls[next])
                                                            : timetable_builder::kLatestTimeS};
    auto const fitted = [&](instant at) {
      return std::max(reached, std::min<instant>(std::chrono::floor<seconds>(at - late), latest));
    };
    out.push_back({next, each->station, fitted(each->arrives), fitted(each->departs)});
    reached = out.back().departs;
  }
  return out;
}

// Fares by distance need one. It is estimated from the times, and the others stay as far apart.
std::int32_t distance_at(std::vector<call> const& calls, std::size_t before, std::int32_t at_s) {
  auto const is_between = before > 0 && before < calls.size();
  auto const& from = is_between ? calls[before - 1] : calls.front();
  auto const& to = is_between ? calls[before] : calls.back();
  auto const takes_s = std::max(arrival_s(to) - departure_s(from), 1);
  auto const metres =
      std::int64_t{to.distance_m - from.distance_m} * (at_s - departure_s(from)) / takes_s;
  constexpr auto kMetresMax = std::int64_t{100'000'000};
  return from.distance_m + static_cast<std::int32_t>(std::clamp(metres, -kMetresMax, kMetresMax));
}

}  // namespace

bool has_own_stop_list(TripUpdate const& update) {
  auto const relationship = update.trip().schedule_relationship();
  return relationship == kTripReplacement || relationship == kTripNew;
}

std::expected<matched_stops, std::string_view> match_own_stops(TripUpdate const& update,
                                                               feed_ids const& ids,
                                                               dated_trip const& trip,
                                                               instant now) {
  auto listed = listed_stops(update, ids);
  if (!listed) {
    return std::unexpected{listed.error()};
  }
  auto const& calls = trip.run->calls;
  auto const start = service_start_of(ids.schedule(), *trip.run, trip.day);
  match_calls(*listed, calls, start);
  auto out = matched_stops{.by_call = std::vector<StopTimeUpdate const*>(calls.size()),
                           .unplanned = unplanned_among(*listed, calls, start)};
  for (auto const& each : *listed) {
    if (each.call) {
      out.by_call[*each.call] = each.update;
    }
  }
  if (out.unplanned.size() == listed->size()) {
    return std::unexpected{"a new or replaced trip has none of the stops of its departure"};
  }
  // A catalog version does not change what has happened. A second call at a station would hide
  // the planned one from searches, also after the feed has taken it back.
  std::erase_if(out.unplanned, [&](unplanned_stop const& each) {
    return each.arrives <= now || std::ranges::count(calls, each.station, &call::at) > 0;
  });
  if (calls.size() + out.unplanned.size() > timetable_builder::kCallsMax) {
    return std::unexpected{"a new or replaced trip needs 2 to 1,000 stops"};
  }
  return out;
}

void add_unplanned_stops(timetable& schedule,
                         departure_id id,
                         std::vector<unplanned_stop> const& stops,
                         service_day today) {
  id = shift_departure(schedule, id, seconds{0}, today);
  auto& run = schedule.services[position(id.service)];
  auto const start = service_start_of(schedule, run, id.day);
  auto const second_of = [&](instant at) {
    return static_cast<std::int32_t>((at - start) / seconds{1});
  };
  run.calls.front().alights |= stops.front().before == 0;
  run.calls.back().boards |= stops.back().before == run.calls.size();
  auto const planned = run.calls;
  for (auto const& each : stops | std::views::reverse) {
    run.calls.insert(run.calls.begin() + static_cast<std::ptrdiff_t>(each.before),
                     {.at = each.station,
                      .arrives_s = second_of(each.arrives),
                      .departs_s = second_of(each.departs),
                      .distance_m = run.distance_usable
                                        ? distance_at(planned, each.before, second_of(each.arrives))
                                        : kNoDistance,
                      .is_unplanned = true});
  }
  run.calls.front().alights = run.calls.back().boards = false;
  auto const origin_m = run.distance_usable ? run.calls.front().distance_m : 0;
  for (auto& each : run.calls) {
    // A former first or last stop may have had only one time.
    each.arrives_s = arrival_s(each);
    each.departs_s = departure_s(each);
    each.distance_m -= origin_m;
  }
}

bool has_unplanned_calls(service const& run) {
  return std::ranges::any_of(run.calls, &call::is_unplanned);
}

bool is_unplanned(service const& run) {
  return std::ranges::all_of(run.calls, &call::is_unplanned);
}

}  // namespace chepiao::gtfs_rt
