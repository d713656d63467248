#include "planning/realtime/trip_updates.h"
#include "planning/realtime/stop_updates.h"

#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "planning/realtime/feed_follower.h"
#include "proto/gtfs_realtime.pb.h"
#include "test/support/small_world.h"

namespace chepiao::gtfs_rt::trip_updates_tests {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using stop_delays = std::vector<std::pair<int, int>>;  // stop index, minutes

constexpr auto kLoop = departure_id{service_id{0}, test::kToday};

// The first train leaves A at 08:00, B at 08:32 and A again at 09:04, and reaches C at 09:34.
test::small_world imported_world() {
  auto world = test::small_world{};
  for (auto const* const key :
       {"gtfs:x:loop", "gtfs:x:shuttle@28800", "gtfs:x:same", "gtfs:y:same"}) {
    world.add({.number = key, .stops = {"A", "B", "A", "C"}, .classes = {{"second", 1}}});
  }
  world.finish();
  return world;
}

class trip_updates : public testing::Test {
 protected:
  TripUpdate& update(std::string const& trip) {
    feed.Clear();
    auto& made = *feed.add_entity()->mutable_trip_update();
    made.mutable_trip()->set_trip_id(trip);
    return made;
  }
  trip_reports read(minutes time_of_day) const {
    return read_trip_updates(feed, ids, seats, midnight + time_of_day);
  }
  // The stops at which the delay changes.
  stop_delays delays(minutes time_of_day) const {
    auto const reports = read(time_of_day);
    auto out = stop_delays{};
    for (auto const& each : reports.by_departure.at(kLoop).stops) {
      auto const late = static_cast<int>(each.departure_delay / minutes{1});
      if (late != (out.empty() ? 0 : out.back().second)) {
        out.emplace_back(std::to_underlying(each.stop.index), late);
      }
    }
    return out;
  }
  // What the feed leads to, with every command carried out: "close", "open", "cancel" or nothing.
  std::string follow(minutes time_of_day) {
    auto const now = midnight + time_of_day;
    auto out = std::string{};
    for (auto const& each :
         follower.commands_for(read(time_of_day), world.schedule, seats, {now, now})) {
      auto const* const running = std::get_if<report_running>(&each);
      out += running == nullptr ? "cancel" : running->stops.front().is_skipped ? "close" : "open";
      if (running != nullptr) {
        announce(*running);
      }
      follower.note_done(each);
    }
    return out;
  }
  void announce(report_running const& running) {
    auto status = departure_status{};
    for (auto const& each : running.stops) {
      status.delays_s.push_back(static_cast<std::int32_t>(each.departure_delay.count()));
      if (each.is_skipped) {
        status.skipped.push_back(each.stop.index);
      }
    }
    auto counts =
        std::make_shared<free_counts>(test::kToday, 3, std::vector<free_counts::class_shape>{});
    counts->set_status(std::make_shared<departure_status const>(
        settled(std::move(status), {}, *world.schedule.find(kLoop.service))));
    seats.publish(kLoop, std::move(counts));
  }
  void report_cancelled(std::string const& date) {
    auto& trip = *update("loop").mutable_trip();
    trip.set_schedule_relationship(kTripCanceled);
    trip.set_start_date(date);
  }

  test::small_world const world = imported_world();
  instant const midnight = world.schedule.day_start(test::kToday);
  feed_ids const ids{world.schedule};
  availability seats{world.schedule.services.size()};
  feed_follower follower{minutes{5}};
  FeedMessage feed;
};

TEST_F(trip_updates, without_a_date_mean_the_day_of_their_timestamp) {
  auto& entry = update("loop");
  EXPECT_TRUE(read(hours{12}).by_departure.contains(kLoop));
  EXPECT_TRUE(read(hours{23}).by_departure.contains(kLoop));
  EXPECT_TRUE(read(hours{30}).by_departure.contains({kLoop.service, test::kToday + 1}));
  auto const posix = [&](hours at) {
    return static_cast<std::uint64_t>((midnight + at).time_since_epoch() / seconds{1});
  };
  entry.set_timestamp(posix(hours{9}));
  EXPECT_TRUE(read(hours{30}).by_departure.contains(kLoop));
  entry.set_timestamp(1000 * posix(hours{9}));  // in milliseconds
  EXPECT_TRUE(read(hours{30}).by_departure.contains({kLoop.service, test::kToday + 1}));
}

TEST_F(trip_updates, reach_a_day_that_has_a_service_of_its_own) {
  auto changed = imported_world().schedule;
  changed.calendars.push_back(changed.calendars.front());
  changed.calendars.back().removed = {test::kToday};
  changed.services[0].days = 1;
  changed.services[1].key = "gtfs:x:loop@" + to_compact_text(test::kToday);
  update("loop");
  auto const reports = read_trip_updates(feed, feed_ids{changed}, seats, midnight + hours{7});
  EXPECT_TRUE(reports.by_departure.contains({service_id{1}, test::kToday}));
}

TEST_F(trip_updates, match_only_an_unambiguous_trip_of_the_timetable) {
  update("same");
  EXPECT_EQ(read(hours{7}).unmatched, 1U);
  update("loop").mutable_trip()->set_schedule_relationship(kTripDuplicated);  // without its own id
  EXPECT_EQ(read(hours{7}).unmatched, 1U);
  update("shuttle").mutable_trip()->set_start_time("08:00:00");
  EXPECT_TRUE(read(hours{7}).by_departure.contains({service_id{1}, test::kToday}));
}

TEST_F(trip_updates, apply_the_delay_of_a_trip_from_its_next_stop) {
  update("loop").set_delay(659);
  EXPECT_EQ(delays(hours{8} + minutes{5}), (stop_delays{{0, 10}}));
  EXPECT_EQ(delays(hours{8} + minutes{50}), (stop_delays{{2, 10}}));
}

TEST_F(trip_updates, find_the_second_call_at_a_station_and_skip_unknown_stops) {
  auto& stops = *update("loop").mutable_stop_time_update();
  for (auto const& [id, late] : {std::pair{"B", 0}, {"Q", 60}, {"A", 300}, {"C", 600}}) {
    auto& each = *stops.Add();
    each.set_stop_id(id);
    each.mutable_arrival()->set_delay(late);
  }
  stops[3].set_schedule_relationship(kStopWithoutData);
  EXPECT_EQ(delays(hours{7}), (stop_delays{{2, 5}}));
}

TEST_F(trip_updates, lower_old_estimates_for_the_stops_behind_the_train) {
  update("loop").set_delay(3600);
  follow(hours{7});
  auto& last = *update("loop").add_stop_time_update();
  last.set_stop_id("C");
  last.mutable_arrival()->set_delay(0);
  EXPECT_EQ(delays(hours{9}), (stop_delays{{0, 60}, {2, 30}, {3, 0}}));
}

TEST_F(trip_updates, keep_a_skipped_stop_only_once_the_train_has_passed_it) {
  auto& skip = *update("loop").add_stop_time_update();
  skip.set_stop_id("B");
  skip.set_schedule_relationship(kStopSkipped);
  follow(hours{7});
  update("loop");
  EXPECT_FALSE(read(hours{8}).by_departure.at(kLoop).skips_stops);
  EXPECT_TRUE(read(hours{9}).by_departure.at(kLoop).skips_stops);
}

TEST_F(trip_updates, cancel_only_what_is_dated_and_reported_without_a_break) {
  report_cancelled("");
  EXPECT_EQ(follow(minutes{60}), "close");
  EXPECT_EQ(follow(minutes{70}), "");
  feed.Clear();
  EXPECT_EQ(follow(minutes{71}), "open");
  report_cancelled("20261122");
  EXPECT_EQ(follow(minutes{72}), "close");
  EXPECT_EQ(follow(minutes{76}), "");
  EXPECT_EQ(follow(minutes{77}), "cancel");
}

TEST_F(trip_updates, keep_sales_closed_when_a_cancelled_trip_is_dropped_after_its_time) {
  report_cancelled("20261122");
  EXPECT_EQ(follow(hours{8}), "close");
  feed.Clear();
  EXPECT_EQ(follow(hours{8} + minutes{1}), "");
}

}  // namespace
}  // namespace chepiao::gtfs_rt::trip_updates_tests
