#include "retail/realtime/trip_updates.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kUndatedDaysBack = 3;
constexpr auto kUndatedDistanceMax = std::chrono::hours{12};

stop_index stop_at(std::size_t n) {
  return stop_index{static_cast<std::uint16_t>(n)};
}

// The day of the run that is under way, or else nearest to it.
std::optional<service_day> nearest_day(feed_ids const& ids, service const& trip, instant now) {
  auto const& schedule = ids.schedule();
  auto best = std::optional<service_day>{};
  auto least = milliseconds{kUndatedDistanceMax};
  for (auto ahead = -kUndatedDaysBack; ahead <= 1; ++ahead) {
    auto const day = schedule.today(now) + ahead;
    auto const* const run = ids.on_day(trip, day);
    if (run == nullptr) {
      continue;
    }
    auto const distance =
        std::max({milliseconds{0}, schedule.departs_at(*run, day, {}) - now,
                  now - schedule.arrives_at(*run, day, stop_at(run->segments()))});
    if (distance == least && least == milliseconds{0}) {
      return std::nullopt;  // two runs of a long journey are under way
    }
    if (distance < least) {
      least = distance;
      best = day;
    }
  }
  return best;
}

// A train that is early is on time for its passengers. Nothing for a delay beyond belief.
std::optional<seconds> usable_delay(seconds late) {
  if (std::chrono::abs(late) > departure_status::kDelayMax) {
    return std::nullopt;
  }
  return std::chrono::floor<std::chrono::minutes>(std::max(late, seconds{0}));
}

std::optional<seconds> event_delay(StopTimeEvent const& event, instant scheduled) {
  if (event.time() > 0 && event.time() < std::numeric_limits<std::uint32_t>::max()) {
    return usable_delay(seconds{event.time()} -
                        std::chrono::floor<seconds>(scheduled.time_since_epoch()));
  }
  return event.has_delay() ? usable_delay(seconds{event.delay()}) : std::nullopt;
}

class delay_reader {
 public:
  delay_reader(feed_ids const& ids, service const& run, service_day day, departure_status announced)
      : ids_{ids}, run_{run}, day_{day}, announced_{std::move(announced)} {}

  std::vector<delay_departure::from_stop> read(TripUpdate const& update, instant now) const {
    auto out = stop_delays(update);
    if (auto const late =
            update.has_delay() ? usable_delay(seconds{update.delay()}) : std::nullopt) {
      auto const next = next_stop(*late, now);
      if (next < run_.calls.size() && (out.empty() || stop_at(next) < out.front().stop.index)) {
        out.insert(out.begin(), from(next, *late));
      }
    }
    if (is_announced(out)) {
      out.clear();
    }
    return out;
  }

 private:
  delay_departure::from_stop from(std::size_t stop, seconds late) const {
    return {.stop = {.station = run_.calls[stop].at, .index = stop_at(stop)}, .delay = late};
  }

  std::vector<delay_departure::from_stop> stop_delays(TripUpdate const& update) const {
    auto const& all = update.stop_time_update();
    auto const counts_from_zero =
        !all.empty() && all[0].has_stop_sequence() && all[0].stop_sequence() == 0;
    auto out = std::vector<delay_departure::from_stop>{};
    auto first = std::size_t{0};
    for (auto const& each : all) {
      auto const stop = stop_of(each, first, counts_from_zero ? 0 : 1);
      if (!stop) {
        continue;
      }
      first = *stop + 1;
      if (auto const late = delay_at(each, *stop)) {
        out.push_back(from(*stop, *late));
      }
    }
    return out;
  }

  // The timetable does not keep stop_sequence, so stop_id counts where there is one.
  std::optional<std::size_t> stop_of(StopTimeUpdate const& update,
                                     std::size_t first,
                                     std::size_t first_sequence) const {
    auto const& calls = run_.calls;
    auto const position = update.stop_sequence() - first_sequence;
    auto const is_numbered =
        update.has_stop_sequence() && first <= position && position < calls.size();
    if (update.stop_id().empty()) {
      return is_numbered ? std::optional{position} : std::nullopt;
    }
    auto const station = ids_.stop(update.stop_id());
    if (is_numbered && calls[position].at == station) {
      return position;
    }
    for (auto i = first; i < calls.size(); ++i) {
      if (calls[i].at == station) {
        return i;
      }
    }
    return std::nullopt;
  }

  // A stop has one delay. That of the departure counts, because people must not come too late.
  std::optional<seconds> delay_at(StopTimeUpdate const& update, std::size_t stop) const {
    if (update.schedule_relationship() != kScheduled) {
      return update.schedule_relationship() == kStopWithoutData ? std::optional{seconds{0}}
                                                                : std::nullopt;
    }
    auto const& schedule = ids_.schedule();
    auto const leaving =
        event_delay(update.departure(), schedule.departs_at(run_, day_, stop_at(stop)));
    auto const arriving =
        event_delay(update.arrival(), schedule.arrives_at(run_, day_, stop_at(stop)));
    auto const is_last = stop == run_.segments();
    return !leaving || (is_last && arriving) ? arriving : leaving;
  }

  // The first stop that the train has not left, by the old delay or by the new one.
  std::size_t next_stop(seconds late, instant now) const {
    auto stop = std::size_t{0};
    while (stop < run_.calls.size() && ids_.schedule().departs_at(run_, day_, stop_at(stop)) +
                                               std::max(late, announced_.delay_at(stop_at(stop))) <=
                                           now) {
      ++stop;
    }
    return stop;
  }

  bool is_announced(std::vector<delay_departure::from_stop> const& delays) const {
    for (auto i = std::size_t{0}; i < delays.size(); ++i) {
      auto const end = i + 1 < delays.size()
                           ? std::size_t{std::to_underlying(delays[i + 1].stop.index)}
                           : run_.calls.size();
      for (auto stop = std::size_t{std::to_underlying(delays[i].stop.index)}; stop < end; ++stop) {
        if (announced_.delay_at(stop_at(stop)) != delays[i].delay) {
          return false;
        }
      }
    }
    return true;
  }

  feed_ids const& ids_;
  service const& run_;
  service_day day_;
  departure_status announced_;
};

std::optional<departure_id> departure_meant(TripDescriptor const& trip,
                                            feed_ids const& ids,
                                            instant now) {
  auto const* const run = ids.trip(trip);
  if (run == nullptr) {
    return std::nullopt;
  }
  auto const day = trip.start_date().empty() ? nearest_day(ids, *run, now)
                                             : parse_compact_service_day(trip.start_date());
  auto const* const runs = day ? ids.on_day(*run, *day) : nullptr;
  return runs != nullptr ? std::optional{departure_id{runs->id, *day}} : std::nullopt;
}

}  // namespace

trip_reports read_trip_updates(FeedMessage const& feed,
                               feed_ids const& ids,
                               availability const& seats,
                               instant now) {
  auto out = trip_reports{};
  for (auto const& entity : feed.entity()) {
    if (!entity.has_trip_update() || entity.is_deleted()) {
      continue;
    }
    auto const& trip = entity.trip_update().trip();
    auto const relationship = trip.schedule_relationship();
    auto const is_cancelled = relationship == kTripCanceled || relationship == kTripDeleted;
    // Added, duplicated and replacement trips are not the timetable's, whatever their id.
    auto const id =
        is_cancelled || relationship == kScheduled ? departure_meant(trip, ids, now) : std::nullopt;
    if (!id) {
      ++out.unmatched;
      continue;
    }
    auto report = trip_report{.is_cancelled = is_cancelled, .is_dated = !trip.start_date().empty()};
    if (!is_cancelled) {
      auto const* const counts = seats.find(*id);
      auto const status = counts != nullptr ? counts->status() : nullptr;
      report.delays = delay_reader{ids, *ids.schedule().find(id->service), id->day,
                                   status ? *status : departure_status{}}
                          .read(entity.trip_update(), now);
    }
    // A feed that says both is not believed about the cancellation.
    auto const [known, is_new] = out.by_departure.try_emplace(*id);
    if (is_new || !is_cancelled) {
      known->second = std::move(report);
    }
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
