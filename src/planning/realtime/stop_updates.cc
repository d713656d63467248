#include "planning/realtime/stop_updates.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "catalog/timetable/call_times.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

stop_index stop_at(std::size_t n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

// A train that is early is on time for its passengers. Nothing for a delay beyond belief.
std::optional<std::int32_t> usable_delay_s(milliseconds late) {
  if (std::chrono::abs(late) > departure_status::kDelayMax) {
    return std::nullopt;
  }
  auto const whole = std::chrono::floor<std::chrono::minutes>(std::max(late, milliseconds{0}));
  return static_cast<std::int32_t>(seconds{whole}.count());
}

class stop_update_reader {
 public:
  stop_update_reader(feed_ids const& ids,
                     dated_trip const& trip,
                     departure_status const& announced,
                     instant now)
      : ids_{ids}, trip_{trip}, calls_{trip.run->calls}, announced_{announced}, now_{now} {}

  departure_status read(TripUpdate const& update) const {
    auto const listed = by_stop(update);
    auto const trip_delay =
        update.has_delay() ? usable_delay_s(seconds{update.delay()}) : std::nullopt;
    auto out = announced_;
    out.delays_s.resize(calls_.size());
    out.arrival_delays_s =
        announced_.arrival_delays_s.empty() ? out.delays_s : announced_.arrival_delays_s;
    out.platforms.resize(calls_.size());
    out.skipped.clear();
    // A delay holds until another is given. NO_DATA gives none, and does not mean on time.
    auto carried = std::optional<std::int32_t>{};
    for (auto i = std::size_t{0}; i < calls_.size(); ++i) {
      auto const is_first = !carried;
      if (is_first && trip_delay && !has_left(i, seconds{*trip_delay})) {
        carried = trip_delay;
      }
      auto const [arrival, departure] =
          listed[i] != nullptr ? delays_at(*listed[i], i) : stop_delays{};
      carried = departure ? departure : arrival ? arrival : carried;
      if (carried) {
        out.arrival_delays_s[i] = arrival.value_or(*carried);
        out.delays_s[i] = *carried;
      }
      if (is_first && carried) {
        limit_earlier_delays(out, i);
      }
      if (listed[i] != nullptr ? listed[i]->schedule_relationship() == kStopSkipped
                               : was_passed_through(i)) {
        out.skipped.push_back(stop_at(i));
      }
      if (auto platform = listed[i] != nullptr ? platform_of(*listed[i], i) : std::string{};
          !platform.empty()) {
        out.platforms[i] = std::move(platform);
      }
    }
    return out;
  }

 private:
  using stop_delays = std::pair<std::optional<std::int32_t>, std::optional<std::int32_t>>;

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
                                       std::size_t stop) const {
    if (auto const at = instant_of(event.time())) {
      return usable_delay_s(*at - scheduled);
    }
    auto const& planned = trip_.trip.run->calls;
    auto const same = std::ranges::find(planned, calls_[stop].at, &call::at);
    auto const moved = trip_.trip.run == trip_.run || same == planned.end()
                           ? 0
                           : departure_s(calls_[stop]) - departure_s(*same) -
                                 (trip_.is_day_before ? kDayLengthS : 0);
    return event.has_delay() ? usable_delay_s(seconds{event.delay()} - seconds{moved})
                             : std::nullopt;
  }

  stop_delays delays_at(StopTimeUpdate const& update, std::size_t stop) const {
    if (update.schedule_relationship() == kStopSkipped ||
        update.schedule_relationship() == kStopWithoutData) {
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

  // Feeds drop the stops behind the train, which takes nothing back.
  bool was_passed_through(std::size_t stop) const {
    return announced_.skips(stop_at(stop)) && !announced_.skips_all(calls_.size()) &&
           has_left(stop, {});
  }

  // Old estimates for the stops before the first one that the feed speaks of must not hold that up.
  void limit_earlier_delays(departure_status& status, std::size_t stop) const {
    auto const reached = arrival_s(calls_[stop]) + status.arrival_delays_s[stop];
    for (auto i = std::size_t{0}; i < stop; ++i) {
      status.delays_s[i] = std::min(status.delays_s[i], reached - departure_s(calls_[i]));
      status.arrival_delays_s[i] =
          std::min(status.arrival_delays_s[i], reached - arrival_s(calls_[i]));
    }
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
};

}  // namespace

std::optional<instant> instant_of(std::int64_t posix_time) {
  if (posix_time <= 0 || posix_time >= std::numeric_limits<std::uint32_t>::max()) {
    return std::nullopt;
  }
  return instant{seconds{posix_time}};
}

departure_status read_stop_updates(TripUpdate const& update,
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
                         departure_status wanted) {
  wanted = settled(std::move(wanted), announced, run);
  auto out = stop_reports{};
  if (wanted == announced) {
    return out;
  }
  for (auto i = std::size_t{0}; i < run.calls.size(); ++i) {
    auto const stop = stop_at(i);
    auto const platform = wanted.platform_at(stop);
    out.push_back({.stop = {.station = run.calls[i].at, .index = stop},
                   .arrival_delay = wanted.arrival_delay_at(stop),
                   .departure_delay = wanted.delay_at(stop),
                   .is_skipped = wanted.skips(stop),
                   .platform = platform == announced.platform_at(stop) ? std::string{} : platform});
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
