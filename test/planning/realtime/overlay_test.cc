// Successive messages of a feed, carried out by the engine.

#include <chrono>
#include <optional>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "planning/realtime/feed_follower.h"
#include "proto/gtfs_realtime.pb.h"
#include "test/sales/engine/desk.h"

namespace chepiao::gtfs_rt::overlay_tests {
namespace {

using std::chrono::minutes;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr auto kBus = departure_id{service_id{0}, test::kToday};
constexpr auto kResting = departure_id{service_id{1}, test::kToday};
constexpr auto kAdded = departure_id{service_id{2}, test::kToday};
constexpr auto kPlanned = "A 12:00, B 13:00, C 14:00, D 15:00";

// "rest" waits at B for 45 minutes, and a feed has added "x1".
test::small_world coach_lines() {
  auto world = test::small_world{};
  auto const add = [&](char const* key, std::vector<std::string> stops, int hour, int dwell) {
    world.add({.number = key,
               .stops = std::move(stops),
               .classes = {{"second", 4}},
               .departs_s = hour * 3600,
               .segment_s = 3600,
               .dwell_s = dwell * 60});
  };
  add("bus", {"A", "B", "C", "D"}, 12, 0);
  add("rest", {"A", "B", "E"}, 12, 45);
  add("extra", {"A", "B", "C"}, 19, 0);
  auto& extra = world.schedule.services.back();
  extra.is_extra = true;
  extra.other_keys = {"x1"};
  for (auto& each : extra.calls) {
    each.is_unplanned = true;
  }
  world.schedule.stations.front().platform_codes = {{"A", "1"}};
  world.finish();
  return world;
}

class overlay : public testing::Test {
 protected:
  instant at(std::string const& time) const {
    return midnight + minutes{(std::stoi(time) * 60) + std::stoi(time.substr(3))};
  }
  void wait_until(std::string const& time) { d.clock.advance(at(time) - d.clock.now()); }

  // A call is "A=12:00" or "B=arrival-departure", of which one may be empty.
  TripUpdate& add(std::string const& trip, std::string const& calls, int relationship = 0) {
    auto& out = *message.add_entity()->mutable_trip_update();
    out.mutable_trip()->set_trip_id(trip);
    out.mutable_trip()->set_start_date(to_compact_text(test::kToday));
    out.mutable_trip()->set_schedule_relationship(relationship);
    auto const set = [&](StopTimeEvent& event, std::string const& time) {
      if (!time.empty()) event.set_time(at(time).time_since_epoch() / seconds{1});
    };
    auto words = std::istringstream{calls};
    for (auto word = std::string{}; words >> word;) {
      auto& stop = *out.add_stop_time_update();
      auto const times = word.substr(2);
      stop.set_stop_id(word.substr(0, 1));
      set(*stop.mutable_arrival(), times.substr(0, times.find('-')));
      set(*stop.mutable_departure(), times.substr(times.find('-') + 1));
    }
    return out;
  }
  // Sends what was added as one full message.
  trip_reports send() {
    auto const now = d.clock.now();
    auto reports = read_trip_updates(message, ids, d.seats, now);
    for (auto const& each : follower.commands_for(reports, world.schedule, d.seats, {now, now})) {
      EXPECT_TRUE(d.ask(each).has_value());
      follower.note_done(each);
    }
    message.Clear();
    return reports;
  }
  trip_reports say(std::string const& trip, std::string const& calls, int relationship = 0) {
    add(trip, calls, relationship);
    return send();
  }
  void restart() { follower = feed_follower{minutes{5}}; }

  departure_status status(departure_id id = kBus) const {
    auto const* const counts = d.seats.find(id);
    return counts != nullptr && counts->status() ? *counts->status() : departure_status{};
  }
  // The served stops with their expected times.
  std::string shown(departure_id id = kBus) const {
    auto const& run = *world.schedule.find(id.service);
    auto const now = status(id);
    auto const text = [&](instant time) {
      auto const minute = (time - midnight) / minutes{1};
      return fmt::format("{}:{:02}", minute / 60, minute % 60);
    };
    auto out = std::vector<std::string>{};
    for (auto i = std::uint16_t{0}; i <= run.segments(); ++i) {
      auto const stop = stop_index{i};
      auto const in = world.schedule.arrives_at(run, id.day, stop) + now.arrival_delay_at(stop);
      auto const off = world.schedule.departs_at(run, id.day, stop) + now.delay_at(stop);
      if (!now.skips(stop)) {
        out.push_back(world.schedule.find(run.calls[i].at)->name + " " + text(in) +
                      (in == off ? "" : "-" + text(off)));
      }
    }
    return fmt::format("{}", fmt::join(out, ", "));
  }
  result<order_view> buy(departure_id id, std::uint16_t from, std::uint16_t to) {
    auto const buyer = account_id{++orders};
    TRY(d.ask(test::hold_of(orders, {test::leg_of(id.service, from, to)}, 1, buyer)));
    return d.ask(pay_order{{0, orders}, buyer, payment_method::sandbox});
  }
  bool is_fee_free(std::uint64_t order) const {
    return d.machine.find_order({0, order}, account_id{order}).value().routes.front().fee_free;
  }
  std::vector<order_change> notices() const {
    auto out = std::vector<order_change>{};
    for (auto const& each : d.history) {
      for (auto const& happened : each.events) {
        if (auto const* const affected = std::get_if<order_affected>(&happened)) {
          out.push_back(affected->change);
        }
      }
    }
    return out;
  }
  stop_ref first_stop() const { return {world.schedule.services[0].calls[0].at, stop_index{}}; }

  test::small_world const world = coach_lines();
  instant const midnight = world.schedule.day_start(test::kToday);
  feed_ids const ids{world.schedule};
  test::desk d{world};
  feed_follower follower{minutes{5}};
  FeedMessage message;
  std::uint64_t orders = 0;
};

TEST_F(overlay, does_not_sell_a_replacement_beyond_its_end) {
  ASSERT_TRUE(buy(kBus, 1, 3) && buy(kBus, 1, 2));
  say("bus", "A=12:00 B=13:00 C=14:00", kTripReplacement);
  EXPECT_EQ(shown(), "A 12:00, B 13:00, C 14:00");
  EXPECT_EQ(buy(kBus, 0, 3).error().code, refusal_code::not_served);
  EXPECT_TRUE(is_fee_free(1) && !is_fee_free(2));
  send();
  EXPECT_EQ(shown(), kPlanned);
  EXPECT_THAT(notices(), ElementsAre(order_change::not_running, order_change::running_again));
}

TEST_F(overlay, does_not_revive_the_rest_of_a_replacement_that_has_ended) {
  say("bus", "A=12:00 B=13:10", kTripReplacement);
  wait_until("13:05");
  say("bus", "B=13:12", kTripReplacement);
  wait_until("13:11");
  send();
  EXPECT_EQ(shown(), "A 12:00, B 13:12");
}

TEST_F(overlay, finds_the_stops_that_a_replacement_adds) {
  auto const reports = say("bus", "A=12:10 E=12:40 C=14:10 B=14:40 D=15:30", kTripReplacement);
  EXPECT_EQ(shown(), "A 12:10, C 14:10, D 15:30");
  auto changed = world.schedule;
  add_unplanned_stops(changed, kBus, reports.added_stops.at(kBus), test::kToday);
  changed.build_index();
  auto calls = std::vector<std::string>{};
  for (auto const& each : changed.services.back().calls) {
    calls.push_back(fmt::format("{} {} {}{}", changed.find(each.at)->name, each.departs_s / 60,
                                each.distance_m, each.is_unplanned ? "+" : ""));
  }
  EXPECT_THAT(calls,
              ElementsAre("A 720 0", "E 750 5000+", "B 780 10000", "C 840 20000", "D 900 30000"));
  EXPECT_FALSE(changed.runs(kBus));
  EXPECT_TRUE(changed.runs({kBus.service, test::kToday + 1}));
}

TEST_F(overlay, sells_an_added_trip_only_while_it_is_listed) {
  say("x1", "A=19:00 B=20:00 C=21:00", kTripNew);
  ASSERT_TRUE(buy(kAdded, 0, 2));
  send();
  EXPECT_EQ(buy(kAdded, 0, 2).error().code, refusal_code::sales_closed);
  EXPECT_TRUE(is_fee_free(1));
  say("x1", "A=19:00 B=20:00 C=21:00", kTripNew);
  EXPECT_TRUE(buy(kAdded, 0, 2));
  EXPECT_THAT(notices(), ElementsAre(order_change::not_running, order_change::running_again));
  restart();
  send();
  EXPECT_EQ(shown(kAdded), "");
}

TEST_F(overlay, ends_an_added_trip_that_vanishes_on_the_way_but_not_on_its_last_stretch) {
  say("x1", "A=19:05", kTripAdded);
  wait_until("19:30");
  send();
  EXPECT_EQ(shown(kAdded), "A 19:05");
  say("x1", "B=20:10", kTripAdded);
  wait_until("21:08");
  send();
  EXPECT_EQ(shown(kAdded), "A 19:05, B 20:10, C 21:10");
}

TEST_F(overlay, adds_a_copy_under_the_id_of_its_original_once) {
  auto const copy = [&] {
    add("bus", "A=13:30 B=14:30", kTripAdded).mutable_trip()->set_start_time("13:30:00");
  };
  copy();
  auto const added = send().added;
  ASSERT_EQ(added.size(), 1U);
  EXPECT_EQ(added[0].calls.size(), 4U);
  EXPECT_EQ(added[0].calls[0].departs_s, (13 * 60 + 30) * 60);
  EXPECT_EQ(shown(), kPlanned);

  auto changed = world.schedule;
  auto const id = add_extra_departure(changed, added[0], test::kToday);
  changed.build_index();
  add("bus", "", kTripCanceled).mutable_trip()->set_start_time("13:30:00");
  auto const cancelled = read_trip_updates(message, feed_ids{changed}, d.seats, d.clock.now());
  EXPECT_THAT(cancelled.by_departure, ElementsAre(testing::Key(id)));

  message.Clear();
  copy();
  auto& twin = *add("bus", "", kTripDuplicated).mutable_trip_properties();
  twin.set_trip_id("relief");
  twin.set_start_date(to_compact_text(test::kToday));
  twin.set_start_time("13:30:00");
  EXPECT_TRUE(read_trip_updates(message, feed_ids{changed}, d.seats, d.clock.now()).added.empty());
  EXPECT_EQ(send().added.size(), 1U);
}

TEST_F(overlay, lets_a_long_stop_absorb_a_late_arrival) {
  say("rest", "B=13:30- E=14:45-");
  EXPECT_EQ(shown(kResting), "A 12:00, B 13:30-13:45, E 14:45");
  say("rest", "A=13:00");
  EXPECT_EQ(shown(kResting), "A 13:00, B 14:00-14:05, E 15:05");
  say("rest", "A=12:30 B=-13:45");
  EXPECT_EQ(shown(kResting), "A 12:30, B 13:30-13:45, E 14:45");
}

TEST_F(overlay, shows_early_running_and_sells_until_the_bus_has_left) {
  say("bus", "A=11:45");
  EXPECT_EQ(shown(), "A 11:45, B 12:45, C 13:45, D 14:45");
  wait_until("11:44");
  EXPECT_TRUE(buy(kBus, 0, 1));
  wait_until("11:45");
  EXPECT_EQ(buy(kBus, 0, 1).error().code, refusal_code::departed);
}

TEST_F(overlay, does_not_assume_that_an_early_arrival_leaves_early) {
  add("bus", "B=12:50-");
  say("rest", "A=11:50");
  EXPECT_EQ(shown(), "A 12:00, B 12:50-13:00, C 14:00, D 15:00");
  EXPECT_EQ(shown(kResting), "A 11:50, B 12:50-13:45, E 14:45");
}

TEST_F(overlay, takes_back_its_own_times_and_platforms_also_after_a_restart) {
  ASSERT_TRUE(d.ask(delay_departure{kBus, {{first_stop(), minutes{10}}}}));
  say("bus", "A=12:30");
  EXPECT_EQ(status().platform_at({}), "1");
  restart();
  send();
  EXPECT_EQ(shown(), "A 12:10, B 13:10, C 14:10, D 15:10");
  EXPECT_EQ(status().platform_at({}), "");
  EXPECT_FALSE(status().by_staff);
}

TEST_F(overlay, leaves_what_staff_announce_meanwhile) {
  say("bus", "A=12:30");
  ASSERT_TRUE(d.ask(delay_departure{kBus, {{first_stop(), minutes{20}}}}));
  ASSERT_TRUE(d.ask(set_platform{kBus, first_stop(), "7"}));
  say("bus", "A=12:30");
  EXPECT_EQ(status().platform_at({}), "7");
  auto const records = d.history.size();
  say("bus", "A=12:30");
  EXPECT_EQ(d.history.size(), records);
  send();
  EXPECT_EQ(shown(), "A 12:20, B 13:20, C 14:20, D 15:20");
  EXPECT_EQ(status().platform_at({}), "7");
}

TEST_F(overlay, keeps_the_actual_times_of_a_trip_that_has_run) {
  say("bus", "A=13:10");
  wait_until("15:30");
  say("bus", "D=16:20");
  wait_until("16:18");
  restart();
  send();
  EXPECT_EQ(shown(), "A 13:10, B 14:10, C 15:10, D 16:20");
}

TEST_F(overlay, does_not_close_again_what_staff_have_reopened) {
  say("bus", "", kTripCanceled);
  for (auto const id : {kBus, kAdded}) {
    ASSERT_TRUE(d.ask(set_sales_closed{id, false}));
  }
  restart();
  for (auto const* const time : {"10:00", "10:30"}) {
    wait_until(time);
    say("bus", "", kTripCanceled);
  }
  EXPECT_TRUE(buy(kBus, 0, 3) && buy(kAdded, 0, 2));
  say("bus", "A=12:00 B=13:00", kTripReplacement);
  EXPECT_EQ(shown(), "A 12:00, B 13:00");
  ASSERT_TRUE(d.ask(set_sales_closed{kBus, false}));
  say("bus", "A=12:00 B=13:00", kTripReplacement);
  EXPECT_EQ(shown(), kPlanned);
}

TEST_F(overlay, names_the_cause_of_a_bad_update_and_changes_nothing) {
  struct bad_update {
    char const* calls;
    int relationship;
    char const* cause;
  };
  add("x1", "A=19:00", kTripAdded);
  say("bus", "A=12:30");
  auto const records = d.history.size();
  for (auto const& [calls, relationship, cause] :
       {bad_update{"A=12:00 Q=13:00", kTripReplacement, "unknown stop"},
        {"A=12:00 B=-", kTripReplacement, "without a time"},
        {"A=12:00 B=11:00", kTripReplacement, "run backwards"},
        {"A=12:00", kTripReplacement, "2 to 1,000 stops"},
        {"E=12:00", kTripReplacement, "none of the stops"},
        {"A=08:59", kScheduled, "3 hours early"},
        {"A=60:01", kScheduled, "48 hours late"},
        {"A=12:00", 99, "schedule_relationship"}}) {
    add("x1", "A=19:00", kTripAdded);
    EXPECT_THAT(say("bus", calls, relationship).defect, HasSubstr(cause));
    EXPECT_EQ(d.history.size(), records) << cause;
  }
}

}  // namespace
}  // namespace chepiao::gtfs_rt::overlay_tests
