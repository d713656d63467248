#include "planning/realtime/trip_updates.h"

#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <utility>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/route_of_service.h"
#include "planning/realtime/added_trips.h"
#include "platform/base/presale.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "proto/gtfs_realtime.pb.h"
#include "sales/availability/live_status.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kUndatedDaysBack = 3;
// Around midnight, an entry may be about the run of the day before or after.
constexpr auto kOtherDayReach = std::chrono::hours{3};
constexpr auto kEntryAgeMax = std::chrono::hours{48};
constexpr auto kEntryLeadMax = std::chrono::minutes{10};
constexpr auto kQuotedBytesMax = std::size_t{80};

class trip_update_reader {
 public:
  trip_update_reader(FeedMessage const& feed,
                     feed_ids const& ids,
                     availability const& seats,
                     instant now)
      : ids_{ids},
        schedule_{ids.schedule()},
        seats_{seats},
        now_{now},
        made_at_{believable(feed.header().timestamp()).value_or(now)} {
    for (auto const& entity : feed.entity()) {
      if (entity.trip_update().trip().schedule_relationship() == kTripDuplicated &&
          !entity.is_deleted()) {
        duplicates_.insert(copy_key(entity.trip_update()));
      }
    }
  }

  void read(TripUpdate const& update) {
    auto const relationship = update.trip().schedule_relationship();
    if (relationship == kTripAdded || relationship == kTripNew || relationship == kTripDuplicated) {
      return read_added(update);
    }
    auto const is_cancelled = relationship == kTripCanceled || relationship == kTripDeleted;
    if (!is_cancelled && relationship != kScheduled && relationship != kTripUnscheduled &&
        relationship != kTripReplacement) {
      return reject(update, "a trip has a schedule_relationship that is not supported");
    }
    auto const& date = update.trip().start_date();
    if (!date.empty() && !parse_compact_service_day(date)) {
      return reject(update, "a trip has a start_date that is not written like 20270105");
    }
    auto trip = find(ids_.added_trips(copy_key(update)), date, update);
    trip = trip ? trip : find(ids_.trips(update.trip()), date, update);
    trip = trip ? trip : find(ids_.added_trips(update.trip().trip_id()), date, update);
    if (trip) {
      report(*trip, update, is_cancelled);
    } else {
      ++out_.unmatched;
      out_.unmatched_ids.insert(update.trip().trip_id());
    }
  }

  trip_reports take() { return std::move(out_); }

 private:
  std::optional<instant> believable(std::uint64_t timestamp) const {
    auto const at = instant_of(static_cast<std::int64_t>(timestamp));
    return at && now_ - kEntryAgeMax <= *at && *at <= now_ + kEntryLeadMax ? at : std::nullopt;
  }

  void reject(TripUpdate const& update, std::string_view cause) {
    ++out_.unmatched;
    out_.unmatched_ids.emplace(added_trip_id(update));
    if (out_.defect.empty()) {
      out_.defect = fmt::format(
          "{} (trip_id {})", cause,
          blank_controls(utf8_prefix(repaired_utf8(added_trip_id(update)), kQuotedBytesMax)));
    }
  }

  departure_status announced(dated_trip const& trip) const {
    auto const status = announced_status(seats_.find(trip.id()), *trip.run);
    return status ? *status : departure_status{};
  }

  // The moment that an entry without a date is about.
  instant moment_of(TripUpdate const& update) const {
    for (auto const& each : update.stop_time_update()) {
      for (auto const time : {each.departure().time(), each.arrival().time()}) {
        if (auto const at = instant_of(time)) {
          return *at;
        }
      }
    }
    return believable(update.timestamp()).value_or(made_at_);
  }

  // The run that is under way or very near, or else that of the moment's day.
  std::optional<dated_trip> undated(std::span<known_trip const> trips, instant at) const {
    auto const today = schedule_.today(at);
    auto best = std::optional<dated_trip>{};
    auto least = milliseconds::max();
    for (auto day = today + -kUndatedDaysBack; day <= today + 1; day = day + 1) {
      auto const trip = ids_.on_day(trips, day);
      if (!trip) {
        continue;
      }
      auto const last = stop_index{trip->run->segments()};
      auto const distance = std::max(
          {milliseconds{0}, schedule_.departs_at(*trip->run, day, {}) - at,
           at - schedule_.arrives_at(*trip->run, day, last) - announced(*trip).delay_at(last)});
      if (distance == milliseconds{0} && least == milliseconds{0}) {
        return std::nullopt;  // two runs of a long journey are under way
      }
      if (distance < least && (day == today || distance <= kOtherDayReach)) {
        least = distance;
        best = trip;
      }
    }
    return best;
  }

  std::optional<dated_trip> find(std::span<known_trip const> trips,
                                 std::string const& date,
                                 TripUpdate const& update) const {
    if (date.empty()) {
      return undated(trips, moment_of(update));
    }
    auto const day = parse_compact_service_day(date);
    return day ? ids_.on_day(trips, *day) : std::nullopt;
  }

  // One vehicle must not be sold twice because the timetable has caught up with the feed, or the
  // feed has given the trip another id.
  std::optional<dated_trip> already_planned(extra_departure const& extra,
                                            TripUpdate const& update) const {
    if (auto const named = ids_.on_day(ids_.trips(update.trip()), extra.day);
        named && !is_copy_under_same_id(update, ids_)) {
      return named;
    }
    auto const route = ids_.routes().find(gtfs_route_id(*schedule_.find(extra.like)));
    for (auto const* const run : route->second) {
      if (schedule_.runs({run->id, extra.day}) && have_same_times(run->calls, extra.calls)) {
        return dated_trip{{run, run->key}, run, extra.day};
      }
    }
    return std::nullopt;
  }

  void read_added(TripUpdate const& update) {
    auto const is_copy = update.trip().schedule_relationship() == kTripDuplicated;
    auto const shares_id = is_copy_under_same_id(update, ids_);
    // A feed that is moving from ADDED to DUPLICATED says both.
    if (shares_id && duplicates_.contains(copy_key(update))) {
      return;
    }
    auto known = ids_.added_trips(copy_key(update));
    if (!shares_id) {
      std::ranges::copy(ids_.added_trips(added_trip_id(update)), std::back_inserter(known));
    }
    if (auto const trip = find(known, added_trip_date(update), update)) {
      return report(*trip, update, false);
    }
    auto extra = read_added_trip(update, ids_, moment_of(update));
    if (!extra) {
      return reject(update, extra.error());
    }
    if (auto const trip = is_copy ? std::nullopt : already_planned(*extra, update)) {
      return report(*trip, update, false);
    }
    auto const today = schedule_.today(now_);
    auto const is_known = std::ranges::any_of(
        known, [&](known_trip const& each) { return schedule_.runs({each.run->id, extra->day}); });
    if (is_known || extra->day < today + -1 || extra->day - today >= kPresaleDaysMax) {
      ++out_.unmatched;
    } else if (added_.emplace(extra->trip_id, extra->day).second) {
      out_.added.push_back(*std::move(extra));
    }
  }

  void report(dated_trip const& trip, TripUpdate const& update, bool is_cancelled) {
    auto const before = announced(trip);
    auto read = is_cancelled ? reported_stops{.status = before}
                             : read_stop_updates(update, ids_, trip, before, now_);
    if (!read) {
      out_.unusable.insert(trip.id());
      return reject(update, read.error());
    }
    auto& wanted = read->status;
    if (is_cancelled) {
      wanted.skipped.clear();
      for (auto stop = std::uint16_t{0}; stop <= trip.run->segments(); ++stop) {
        wanted.skipped.push_back(stop_index{stop});
      }
    }
    // A feed that says both is not believed about the cancellation.
    auto const [known, is_new] = out_.by_departure.try_emplace(trip.id());
    if (is_new || !is_cancelled) {
      known->second = {
          .is_cancelled = is_cancelled,
          .is_dated = !update.trip().start_date().empty(),
          .skips_stops = !wanted.skipped.empty(),
          .is_overruled = !overlaid(before, wanted, trip.run->calls.size()).reopened.empty(),
          .trip_id = std::string{added_trip_id(update)},
          .stops = reports_for(*trip.run, before, wanted)};
    }
    if (!read->unplanned.empty() && can_take_stops(trip, before)) {
      out_.added_stops[trip.id()] = std::move(read->unplanned);
    }
  }

  // A departure that has arrived keeps its route, and one that staff have cut is theirs.
  bool can_take_stops(dated_trip const& trip, departure_status const& status) const {
    auto const last = stop_index{trip.run->segments()};
    auto const runs = running_part(seats_.find(trip.id()), *trip.run);
    return runs.from == stop_index{} && runs.to == last &&
           now_ < schedule_.arrives_at(*trip.run, trip.day, last) + status.arrival_delay_at(last);
  }

  feed_ids const& ids_;
  timetable const& schedule_;
  availability const& seats_;
  instant now_;
  instant made_at_;
  std::set<std::string> duplicates_;  // by copy_key()
  std::set<std::pair<std::string, service_day>> added_;
  trip_reports out_;
};

}  // namespace

trip_reports read_trip_updates(FeedMessage const& feed,
                               feed_ids const& ids,
                               availability const& seats,
                               instant now) {
  auto reader = trip_update_reader{feed, ids, seats, now};
  for (auto const& entity : feed.entity()) {
    if (entity.has_trip_update() && !entity.is_deleted()) {
      reader.read(entity.trip_update());
    }
  }
  return reader.take();
}

}  // namespace chepiao::gtfs_rt
