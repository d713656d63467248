#include "retail/realtime/published_feed.h"

#include <chrono>
#include <cstdint>

#include "proto/gtfs_realtime.pb.h"
#include "retail/realtime/feed_ids.h"
#include "sales/availability/live_status.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kPublishedDaysBack = 4;  // the longest runs, and their delay
constexpr auto kPublishedAfterArrival = std::chrono::hours{1};

std::int64_t posix_time(instant at) {
  return std::chrono::floor<seconds>(at.time_since_epoch()).count();
}

void set_event(StopTimeEvent& out, instant scheduled, seconds late) {
  out.set_delay(static_cast<std::int32_t>(late.count()));
  out.set_time(posix_time(scheduled + late));
}

struct published_run {
  service const& run;
  service_day day;
  stretch runs;
  departure_status status;
};

void add_stop_updates(TripUpdate& out, timetable const& schedule, published_run const& of) {
  for (auto i = std::uint32_t{0}; i < of.run.calls.size(); ++i) {
    auto const stop = stop_index{static_cast<std::uint16_t>(i)};
    auto& update = *out.add_stop_time_update();
    update.set_stop_sequence(i + 1);
    update.set_stop_id(schedule.find(of.run.calls[i].at)->code);
    auto const is_served = of.runs.from <= stop && stop <= of.runs.to;
    update.set_schedule_relationship(is_served ? kScheduled : kStopSkipped);
    if (is_served) {
      auto const late = of.status.delay_at(stop);
      set_event(*update.mutable_arrival(), schedule.arrives_at(of.run, of.day, stop), late);
      set_event(*update.mutable_departure(), schedule.departs_at(of.run, of.day, stop), late);
    }
  }
}

void add_departure(FeedMessage& feed,
                   timetable const& schedule,
                   departure_id id,
                   free_counts const& counts,
                   instant now) {
  auto const& run = *schedule.find(id.service);
  auto const last = stop_index{run.segments()};
  auto const status = counts.segments() == run.segments() ? counts.status() : nullptr;
  auto const of =
      published_run{run, id.day, running_part(&counts, run), status ? *status : departure_status{}};
  auto const is_as_scheduled =
      of.runs.from == stop_index{} && of.runs.to == last && of.status.delays_s.empty();
  if (is_as_scheduled ||
      schedule.arrives_at(run, id.day, last) + of.status.delay_at(last) + kPublishedAfterArrival <
          now) {
    return;
  }
  auto& entity = *feed.add_entity();
  entity.set_id(to_text(id));
  auto& update = *entity.mutable_trip_update();
  auto const is_cancelled = of.runs.from == of.runs.to;
  update.mutable_trip()->set_trip_id(run.key);
  update.mutable_trip()->set_start_date(to_compact_text(id.day));
  update.mutable_trip()->set_schedule_relationship(is_cancelled ? kTripCanceled : kScheduled);
  if (!is_cancelled) {
    add_stop_updates(update, schedule, of);
  }
}

}  // namespace

std::string trip_updates_feed(timetable const& schedule,
                              availability const& seats,
                              int presale_days,
                              instant now) {
  auto feed = FeedMessage{};
  feed.mutable_header()->set_gtfs_realtime_version("2.0");
  feed.mutable_header()->set_incrementality(0);
  feed.mutable_header()->set_timestamp(static_cast<std::uint64_t>(posix_time(now)));
  auto const today = schedule.today(now);
  for (auto ahead = -kPublishedDaysBack; ahead < presale_days; ++ahead) {
    for (auto const id : seats.published_on(today + ahead)) {
      auto const* const counts = seats.find(id);
      if (counts != nullptr && schedule.find(id.service) != nullptr && schedule.runs(id)) {
        add_departure(feed, schedule, id, *counts, now);
      }
    }
  }
  return feed.SerializeAsString();
}

}  // namespace chepiao::gtfs_rt
