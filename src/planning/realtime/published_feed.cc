#include "planning/realtime/published_feed.h"

#include <chrono>
#include <cstdint>

#include "catalog/export/gtfs_export_trips.h"
#include "planning/realtime/feed_ids.h"
#include "planning/realtime/stop_updates.h"
#include "proto/gtfs_realtime.pb.h"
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
    auto const is_served = of.runs.from <= stop && stop <= of.runs.to && !of.status.skips(stop);
    update.set_schedule_relationship(is_served ? kScheduled : kStopSkipped);
    if (is_served) {
      set_event(*update.mutable_arrival(), schedule.arrives_at(of.run, of.day, stop),
                of.status.arrival_delay_at(stop));
      set_event(*update.mutable_departure(), schedule.departs_at(of.run, of.day, stop),
                of.status.delay_at(stop));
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
  auto const status = announced_status(&counts, run);
  auto const runs = running_part(&counts, run);
  // To a reader, a trip that leaves the feed has no data, and is not on time again.
  auto const has_news = status && (status->deviates() || status->is_back_to_normal);
  if (runs.from == stop_index{} && runs.to == last && !has_news) {
    return;
  }
  // Earlier releases stored delays that contradict each other.
  auto const of = published_run{run, id.day, runs,
                                status ? settled(*status, *status, run) : departure_status{}};
  if (schedule.arrives_at(run, id.day, last) + of.status.delay_at(last) + kPublishedAfterArrival <
      now) {
    return;
  }
  auto& entity = *feed.add_entity();
  entity.set_id(to_text(id));
  auto& update = *entity.mutable_trip_update();
  auto const is_cancelled = runs.from == runs.to || of.status.skips_all(run.calls.size());
  auto const named = gtfs_departure_of(schedule, id, gtfs_edition_day(schedule.today(now)));
  update.mutable_trip()->set_trip_id(named.trip_id);
  update.mutable_trip()->set_start_date(to_compact_text(named.day));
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
