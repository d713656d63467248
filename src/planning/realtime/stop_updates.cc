#include "planning/realtime/stop_updates.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "catalog/timetable/call_times.h"
#include "planning/realtime/taken_back.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

stop_index stop_at(std::size_t n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

// What a train needs at a stop. The rest of a longer one absorbs a late arrival.
constexpr auto kShortestStopS = 5 * 60;
constexpr auto kEarliestS = static_cast<std::int32_t>(-departure_status::kEarlyMax.count());

std::int32_t slack_s(call const& at) {
  return std::max(departure_s(at) - arrival_s(at) - kShortestStopS, 0);
}

// What the feed says of a stop, in seconds.
struct stop_delays {
  std::optional<std::int32_t> arrival{};
  std::optional<std::int32_t> departure{};
};

// The times of a stop that follow from `given` and from the delay with which the train comes.
stop_delays completed(stop_delays given, std::optional<std::int32_t> carried, call const& at) {
  if (auto const leaves = given.departure) {
    auto const comes = std::clamp(carried.value_or(*leaves), *leaves, *leaves + slack_s(at));
    return {.arrival = given.arrival.value_or(comes), .departure = leaves};
  }
  auto const comes = given.arrival ? given.arrival : carried;
  if (!comes) {
    return {};
  }
  // A train that arrives early waits, unless it has left early before and has no time to wait.
  auto const waits = *comes >= 0 || given.arrival || slack_s(at) > 0;
  return {.arrival = comes, .departure = waits ? std::max(*comes - slack_s(at), 0) : *comes};
}

class stop_update_reader {
 public:
  stop_update_reader(feed_ids const& ids,
                     dated_trip const& trip,
                     departure_status const& announced,
                     instant now)
      : ids_{ids}, trip_{trip}, calls_{trip.run->calls}, announced_{announced}, now_{now} {}

  std::expected<reported_stops, std::string_view> read(TripUpdate const& update) {
    has_own_list_ = has_own_stop_list(update);
    auto stops = has_own_list_ ? match_own_stops(update, ids_, trip_, now_)
                               : matched_stops{.by_call = by_stop(update)};
    if (!stops) {
      return std::unexpected{stops.error()};
    }
    auto const& listed = stops->by_call;
    auto out = with_lasting_times(ids_.schedule(), trip_.id(), announced_, now_);
    set_delays(out, listed,
               update.has_delay() && !has_own_list_ ? whole_minutes_s(seconds{update.delay()})
                                                    : std::nullopt);
    out.platforms.resize(calls_.size());
    out.skipped.clear();
    auto const is_added = is_unplanned(*trip_.run);
    auto is_leading = true;
    for (auto i = std::size_t{0}; i < calls_.size(); ++i) {
      is_leading = is_leading && listed[i] == nullptr;
      if (listed[i] != nullptr ? listed[i]->schedule_relationship() == kStopSkipped
                               : is_left_out(i, is_leading, is_added)) {
        out.skipped.push_back(stop_at(i));
      }
      if (auto platform = listed[i] != nullptr ? platform_of(*listed[i], i) : std::string{};
          !platform.empty()) {
        out.platforms[i] = std::move(platform);
      }
    }
    if (is_beyond_belief_) {
      return std::unexpected{"a trip is more than 48 hours late or 3 hours early"};
    }
    if (has_own_list_ && calls_.size() - out.skipped.size() + stops->unplanned.size() < 2) {
      return std::unexpected{"a new or replaced trip needs 2 to 1,000 stops"};
    }
    return reported_stops{.status = std::move(out), .unplanned = std::move(stops->unplanned)};
  }

 private:
  // A delay holds until another is given. NO_DATA gives none, and does not mean on time.
  void set_delays(departure_status& out,
                  std::vector<StopTimeUpdate const*> const& listed,
                  std::optional<std::int32_t> trip_delay) {
    out.delays_s.resize(calls_.size());
    if (out.arrival_delays_s.empty()) {
      out.arrival_delays_s = out.delays_s;
    }
    auto given = std::vector<stop_delays>(calls_.size());
    auto carried = std::optional<std::int32_t>{};
    for (auto i = std::size_t{0}; i < calls_.size(); ++i) {
      given[i] = listed[i] != nullptr ? delays_at(*listed[i], i) : stop_delays{};
      if (!carried && trip_delay && !given[i].arrival && !given[i].departure &&
          !has_left(i, seconds{*trip_delay})) {
        (i == 0 ? given[i].departure : carried) = trip_delay;
      }
      if (auto const [arrival, departure] = completed(given[i], carried, calls_[i]);
          arrival && departure) {
        out.arrival_delays_s[i] = *arrival;
        out.delays_s[i] = *departure;
        carried = departure;
      }
    }
    limit_estimates(out, given);
  }

  // Old and derived times must not hold up a later one that the feed states.
  void limit_estimates(departure_status& status, std::vector<stop_delays> const& given) const {
    auto next_s = std::numeric_limits<std::int32_t>::max() / 2;
    auto const limit = [&](std::int32_t& delay, bool is_given, std::int32_t scheduled_s) {
      if (is_given) {
        next_s = scheduled_s + delay;
      } else {
        delay = std::min(delay, std::max(next_s - scheduled_s, kEarliestS));
      }
    };
    for (auto i = calls_.size(); i-- > 0;) {
      limit(status.delays_s[i], given[i].departure.has_value(), departure_s(calls_[i]));
      limit(status.arrival_delays_s[i], given[i].arrival.has_value(), arrival_s(calls_[i]));
    }
  }

  // Rounded towards the timetable.
  std::optional<std::int32_t> whole_minutes_s(milliseconds late) {
    if (late > departure_status::kDelayMax || late < -departure_status::kEarlyMax) {
      is_beyond_belief_ = true;
      return std::nullopt;
    }
    return static_cast<std::int32_t>(late / std::chrono::minutes{1} * 60);
  }

  std::vector<StopTimeUpdate const*> by_stop(TripUpdate const& update) const {
    auto const& all = update.stop_time_update();
    // Only an import by an earlier release has lost its numbers.
    auto const counts_from_zero =
        !all.empty() && all[0].has_stop_sequence() && all[0].stop_sequence() == 0;
    auto out = std::vector<StopTimeUpdate const*>(calls_.size());
    auto first = std::size_t{0};
    for (auto const& each : all) {
      if (auto const stop = stop_of(each, first, counts_from_zero ? 0 : 1)) {
        out[*stop] = &each;
        first = *stop + 1;
      }
    }
    return out;
  }

  // The position of the call with this stop_sequence in the timetable's trip.
  std::optional<std::size_t> numbered_call(std::uint32_t number, std::size_t first_number) const {
    auto const& run = *trip_.trip.run;
    auto index = number - first_number;
    if (auto const own = run.stop_numbers.find(std::string{trip_.trip.key});
        own != run.stop_numbers.end()) {
      auto const found = std::ranges::find(own->second, number);
      index = found == own->second.end() ? run.calls.size()
                                         : static_cast<std::size_t>(found - own->second.begin());
    }
    return index < run.calls.size() ? std::optional{index} : std::nullopt;
  }

  // The number says which of two calls at a station is meant. Where stop_id names another stop
  // of the trip, that counts.
  std::optional<std::size_t> stop_of(StopTimeUpdate const& update,
                                     std::size_t first,
                                     std::size_t first_number) const {
    auto const numbered = update.has_stop_sequence()
                              ? numbered_call(update.stop_sequence(), first_number)
                              : std::nullopt;
    auto station = ids_.stop(update.stop_id());
    if (numbered && (!station || std::ranges::count(calls_, *station, &call::at) == 0)) {
      station = trip_.trip.run->calls[*numbered].at;
    }
    if (numbered && first <= *numbered && *numbered < calls_.size() &&
        calls_[*numbered].at == station) {
      return numbered;
    }
    for (auto i = first; i < calls_.size(); ++i) {
      if (calls_[i].at == station) {
        return i;
      }
    }
    return std::nullopt;
  }

  // A delay counts from the timetable's trip, which staff may have moved for the day.
  std::optional<std::int32_t> delay_of(StopTimeEvent const& event,
                                       instant scheduled,
                                       std::size_t stop) {
    if (auto const at = has_own_list_ ? own_time_of(event) : instant_of(event.time())) {
      return whole_minutes_s(*at - scheduled);
    }
    auto const& planned = trip_.trip.run->calls;
    auto const same = std::ranges::find(planned, calls_[stop].at, &call::at);
    auto const moved = trip_.trip.run == trip_.run || same == planned.end()
                           ? 0
                           : departure_s(calls_[stop]) - departure_s(*same) -
                                 (trip_.is_day_before ? kDayLengthS : 0);
    return event.has_delay() ? whole_minutes_s(seconds{event.delay()} - seconds{moved})
                             : std::nullopt;
  }

  stop_delays delays_at(StopTimeUpdate const& update, std::size_t stop) {
    if (update.schedule_relationship() == kStopSkipped ||
        (update.schedule_relationship() == kStopWithoutData && !has_own_list_)) {
      return {};
    }
    auto const& schedule = ids_.schedule();
    return {
        delay_of(update.arrival(), schedule.arrives_at(*trip_.run, trip_.day, stop_at(stop)), stop),
        delay_of(update.departure(), schedule.departs_at(*trip_.run, trip_.day, stop_at(stop)),
                 stop)};
  }

  // By the old delay and by the new one.
  bool has_left(std::size_t stop, seconds late) const {
    return ids_.schedule().departs_at(*trip_.run, trip_.day, stop_at(stop)) +
               std::max(late, announced_.delay_at(stop_at(stop))) <=
           now_;
  }

  // Of a stop that is not listed. Feeds drop those behind the train, which takes nothing back.
  bool is_left_out(std::size_t stop, bool is_leading, bool is_added_trip) const {
    if (has_own_list_ && !is_leading) {
      return true;
    }
    if (!has_left(stop, announced_.delay_at(stop_at(stop)))) {
      return has_own_list_ || (calls_[stop].is_unplanned && !is_added_trip);
    }
    return announced_.skips(stop_at(stop)) && !announced_.skips_all(calls_.size());
  }

  std::string platform_of(StopTimeUpdate const& update, std::size_t stop) const {
    auto const& assigned = update.stop_time_properties().assigned_stop_id();
    auto const& codes = ids_.schedule().find(calls_[stop].at)->platform_codes;
    auto const found = codes.find(assigned.empty() ? update.stop_id() : assigned);
    return found == codes.end()
               ? std::string{}
               : blank_controls(utf8_prefix(found->second, departure_status::kPlatformBytesMax));
  }

  feed_ids const& ids_;
  dated_trip const& trip_;
  std::vector<call> const& calls_;
  departure_status const& announced_;
  instant now_;
  bool has_own_list_ = false;
  bool is_beyond_belief_ = false;
};

}  // namespace

std::optional<instant> instant_of(std::int64_t posix_time) {
  if (posix_time <= 0 || posix_time >= std::numeric_limits<std::uint32_t>::max()) {
    return std::nullopt;
  }
  return instant{seconds{posix_time}};
}

std::optional<instant> own_time_of(StopTimeEvent const& event) {
  return instant_of(event.time()).or_else([&] {
    return instant_of(event.scheduled_time()).transform([&](instant at) {
      return at + seconds{event.delay()};
    });
  });
}

std::expected<reported_stops, std::string_view> read_stop_updates(TripUpdate const& update,
                                                                  feed_ids const& ids,
                                                                  dated_trip const& trip,
                                                                  departure_status const& announced,
                                                                  instant now) {
  return stop_update_reader{ids, trip, announced, now}.read(update);
}

departure_status settled(departure_status next,
                         departure_status const& before,
                         service const& run) {
  auto times = std::vector<scheduled_stop>{};
  for (auto const& c : run.calls) {
    times.push_back({arrival_s(c), departure_s(c)});
  }
  return chepiao::settled(std::move(next), before, times);
}

stop_reports reports_for(service const& run,
                         departure_status const& announced,
                         departure_status const& wanted) {
  auto out = stop_reports{};
  if (settled(overlaid(announced, wanted, run.calls.size()), announced, run) == announced) {
    return out;
  }
  for (auto i = std::size_t{0}; i < run.calls.size(); ++i) {
    auto const stop = stop_at(i);
    out.push_back({.stop = {.station = run.calls[i].at, .index = stop},
                   .arrival_delay = wanted.arrival_delay_at(stop),
                   .departure_delay = wanted.delay_at(stop),
                   .is_skipped = wanted.skips(stop),
                   .platform = wanted.platform_at(stop)});
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
