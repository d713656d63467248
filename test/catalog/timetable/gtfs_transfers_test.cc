#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/import/import.h"
#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable_wire.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/base/bytes.h"
#include "test/catalog/timetable/inline_feed.h"
#include "test/catalog/timetable/tiny_feed.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test::gtfs_transfer_tests {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

constexpr auto kFriday = "2026-11-27";
constexpr auto kSaturday = "2026-11-28";

// Hub has the platforms H1 to H3; Near is another station.
constexpr auto kNetwork = R"(# agency.txt
agency_id,agency_name,agency_url,agency_timezone
A,Valley Rail,https://example.org,Europe/Vienna
# routes.txt
route_id,agency_id,route_short_name,route_type
IN,A,In,2
OUT,A,Out,2
IDLE,A,Idle,2
# calendar.txt
service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date
DAILY,1,1,1,1,1,1,1,20260101,20271231
WEEK,1,1,1,1,1,0,0,20260101,20271231
WEEKEND,0,0,0,0,0,1,1,20260101,20271231
# stops.txt
stop_id,stop_name,location_type,parent_station
West,West,0,
Hub,Hub,1,
H1,Hub 1,0,Hub
H2,Hub 2,0,Hub
H3,Hub 3,0,Hub
Near,Near,0,
East,East,0,
South,South,0,
)";

struct trip_row {
  std::string id;
  std::string from;
  std::string departs;
  std::string to;
  std::string arrives;
  std::string block{};
  std::string days = "DAILY";
  std::string number{};  // empty: the id
  bool boards = true;
};

class gtfs_transfers : public testing::Test {
 protected:
  gtfs_transfers() { add({"1", "West", "08:00", "H1", "09:00"}); }

  // Trips that begin at West are on route IN, the others on OUT.
  void add(trip_row const& trip) {
    trips_ += fmt::format("{},{},{},{},{}\n", trip.from == "West" ? "IN" : "OUT", trip.days,
                          trip.id, trip.number.empty() ? trip.id : trip.number, trip.block);
    calls_ += fmt::format("{0},{2}:00,{2}:00,{1},1,{5}\n{0},{4}:00,{4}:00,{3},2,0\n", trip.id,
                          trip.from, trip.departs, trip.to, trip.arrives, trip.boards ? 0 : 1);
  }
  void start_over() { trips_ = calls_ = ""; }

  // From H2 to East after 5, 20 and 50 minutes.
  void add_onward_trips() {
    add({"5", "H2", "09:05", "East", "10:05"});
    add({"20", "H2", "09:20", "East", "10:20"});
    add({"50", "H2", "09:50", "East", "10:50"});
  }

  // Imports, then stores and loads as a server does.
  void load(std::string_view transfers = "") {
    feed.put("trips.txt", "route_id,service_id,trip_id,trip_short_name,block_id\n" + trips_);
    feed.put("stop_times.txt",
             "trip_id,arrival_time,departure_time,stop_id,stop_sequence,pickup_type\n" + calls_);
    feed.put("transfers.txt",
             fmt::format("from_stop_id,to_stop_id,transfer_type,min_transfer_time,from_route_id,"
                         "to_route_id,from_trip_id,to_trip_id\n{}\n",
                         transfers));
    auto options = import_options{};
    options.today = day("2026-11-22");
    auto const made = import_gtfs(feed.path(), nullptr, options, {});
    report = made.report;
    schedule = decode_timetable(encode_timetable(made.schedule, 0));
    schedule.build_index();
  }

  // "1>5" for a change and "1=5" for staying on board, or "none".
  std::string best(std::string_view date = kFriday, std::string_view to = "East") const {
    auto const found = planner{schedule, rules}(
        {.from = {station("West")}, .to = {station(to)}, .date = day(date)}, {});
    if (found.empty()) {
      return "none";
    }
    auto const& legs = found.front().legs;
    auto out = schedule.find(legs[0].departure.service)->numbers[0];
    for (auto i = std::size_t{1}; i < legs.size(); ++i) {
      auto const stays = stays_on_board(schedule, {legs[i - 1].departure, legs[i - 1].to},
                                        {legs[i].departure, legs[i].from});
      out += (stays ? "=" : ">") + schedule.find(legs[i].departure.service)->numbers[0];
    }
    return out;
  }
  std::string best_with(std::string_view transfers) {
    load(transfers);
    EXPECT_THAT(about_transfers(report.findings), IsEmpty()) << transfers;
    return best();
  }

  station_id station(std::string_view code) const { return *schedule.station_by_code(code); }

  // "line reason" for each.
  static std::vector<std::string> about_transfers(std::vector<import_report::finding> const& all,
                                                  std::string_view file = "transfers.txt") {
    auto out = std::vector<std::string>{};
    for (auto const& each : all) {
      if (each.file == file) {
        out.push_back(fmt::format("{} {}", each.line, each.reason));
      }
    }
    return out;
  }

  inline_feed feed{kNetwork};
  timetable schedule;
  import_report report;
  change_rules rules;

 private:
  std::string trips_;
  std::string calls_;
};

TEST_F(gtfs_transfers, each_type_sets_the_minimum_time) {
  add_onward_trips();
  EXPECT_EQ(best_with(""), "1>20");
  EXPECT_EQ(schedule.transfers, nullptr);
  EXPECT_EQ(best_with("Hub,Hub,0"), "1>20");
  EXPECT_EQ(best_with("Hub,Hub,,300"), "1>5");
  EXPECT_EQ(best_with("Hub,Hub,1"), "1>5");
  EXPECT_EQ(best_with("Hub,Hub,1,301"), "1>20");
  EXPECT_EQ(best_with("Hub,Hub,2,1200"), "1>20");
  EXPECT_EQ(best_with("Hub,Hub,2.0,1201.0"), "1>50");
  EXPECT_EQ(best_with("Hub,Hub,3"), "none");
}

TEST_F(gtfs_transfers, the_most_specific_rule_applies) {
  add({"5", "H2", "09:05", "East", "10:05"});
  // Least specific first. Each says the opposite of the one before.
  auto rows = std::string{"Hub,Hub,1\n"};
  auto is_open = true;
  for (auto const* row : {"H1,Hub,3", "H1,H2,1", "Hub,Hub,3,,IN", "Hub,Hub,1,,IN,OUT",
                          "Hub,Hub,3,,,,,5", "Hub,Hub,1,,,OUT,1", "Hub,Hub,3,,,,1,5"}) {
    rows += fmt::format("{}\n", row);
    is_open = !is_open;
    EXPECT_EQ(best_with(rows), is_open ? "1>5" : "none") << row;
  }
}

TEST_F(gtfs_transfers, of_equally_specific_rules_the_stricter_applies) {
  add_onward_trips();
  EXPECT_EQ(best_with("Hub,Hub,1,,IN\nHub,Hub,2,1800,,OUT"), "1>50");
}

TEST_F(gtfs_transfers, a_rule_holds_for_its_platforms_and_direction_only) {
  add({"5", "H2", "09:05", "East", "10:05"});
  add({"6", "H3", "09:06", "East", "10:06"});
  EXPECT_EQ(best_with("H1,H3,2,120\nH2,H1,2,120"), "1>6");
}

TEST_F(gtfs_transfers, a_rule_links_two_stations) {
  add({"10", "Near", "09:10", "East", "10:10"});
  add({"60", "Near", "10:00", "East", "11:00"});
  EXPECT_EQ(best_with("Near,Hub,2,600"), "none");
  EXPECT_EQ(best_with("Hub,Near,2,600"), "1>10");
  EXPECT_EQ(rules.least(schedule, station("Hub"), station("Near")), std::chrono::minutes{10});
  EXPECT_EQ(best_with("Hub,Near,0"), "1>60");
}

TEST_F(gtfs_transfers, trips_of_one_service_keep_their_own_rules) {
  add({.id = "wk",
       .from = "H2",
       .departs = "09:05",
       .to = "East",
       .arrives = "10:05",
       .days = "WEEK",
       .number = "5"});
  add({.id = "we",
       .from = "H3",
       .departs = "09:05",
       .to = "East",
       .arrives = "10:05",
       .days = "WEEKEND",
       .number = "5"});
  EXPECT_EQ(best_with("Hub,Hub,1,,,,1,wk"), "1>5");
  EXPECT_EQ(report.runs, 2U);
  EXPECT_EQ(best(kSaturday), "none");
  EXPECT_EQ(best_with("H1,H3,1"), "none");
  EXPECT_EQ(best(kSaturday), "1>5");
}

TEST_F(gtfs_transfers, a_rule_covers_every_departure_of_a_frequency) {
  add({"7", "H2", "06:05", "East", "07:05"});
  feed.put("frequencies.txt",
           "trip_id,start_time,end_time,headway_secs\n7,06:05:00,12:00:00,3600\n");
  EXPECT_EQ(best_with("Hub,Hub,1,,,,1,7"), "1>7 09:05");
  load(",,4,,,,1,7");
  EXPECT_THAT(about_transfers(report.findings), ElementsAre("2 through_frequency_trip"));
}

TEST_F(gtfs_transfers, the_operators_table_goes_before_the_feed_but_not_before_staying_on_board) {
  add_onward_trips();
  load("Hub,Hub,1,,,,1,5");
  rules.rows = {{station("Hub"), station("Hub"), std::chrono::minutes{30}}};
  EXPECT_EQ(best(), "1>50");
  rules.rows[0].least = std::nullopt;
  EXPECT_EQ(best_with(",,4,,,,1,5"), "1=5");
}

TEST_F(gtfs_transfers, passengers_stay_on_board_within_a_block) {
  start_over();
  add({"1", "West", "08:00", "H1", "09:00", "b"});
  add({"2", "H1", "09:00", "Near", "09:30", "b"});
  add({"3", "Near", "09:32", "East", "10:00", "b"});
  EXPECT_EQ(best_with(""), "1=2=3");
  EXPECT_EQ(best_with("Hub,Hub,3"), "1=2=3");
  EXPECT_EQ(best_with("Hub,Hub,3,,,,1,2"), "none");
  EXPECT_EQ(best_with(",,5,,,,2,3"), "none");
  EXPECT_EQ(best_with(",,5,,,,2,3\nNear,Near,2,60"), "1=2>3");
}

TEST_F(gtfs_transfers, a_block_is_the_trips_of_one_service_day) {
  start_over();
  add({"1", "West", "08:00", "H1", "09:00", "b"});
  add({"2", "H1", "09:02", "South", "09:04", "b", "WEEKEND"});
  add({"3", "H1", "09:10", "East", "10:00", "b"});
  EXPECT_EQ(best_with(""), "1=3");
  EXPECT_EQ(best(kSaturday), "none");
  EXPECT_EQ(best(kSaturday, "South"), "1=2");
}

TEST_F(gtfs_transfers, random_blocks_link_exactly_the_consecutive_trips_of_each_day) {
  constexpr auto kTrips = 12;
  constexpr auto kDays = std::array{"DAILY", "WEEK", "WEEKEND"};
  auto random = seeded_rng{7};
  for (auto round = 0; round < 20; ++round) {
    start_over();
    auto blocks = std::vector<std::string>{};
    for (auto i = 0; i < kTrips; ++i) {
      blocks.push_back(std::to_string(random.below(2)));
      add({std::to_string(i), "H1", fmt::format("08:{:02}", 5 * i), "H2",
           fmt::format("08:{:02}", 5 * i + 4), blocks.back(),
           kDays.at(random.below(kDays.size()))});
    }
    load();
    for (auto const* date : {kFriday, kSaturday}) {
      auto const trip = [&](int i) {
        return departure_id{service_named(schedule, std::to_string(i)).id, day(date)};
      };
      for (auto from = 0; from < kTrips; ++from) {
        auto is_next = schedule.runs(trip(from));
        for (auto to = from + 1; to < kTrips; ++to) {
          auto const follows =
              schedule.runs(trip(to)) &&
              blocks.at(static_cast<std::size_t>(to)) == blocks.at(static_cast<std::size_t>(from));
          ASSERT_EQ(
              stays_on_board(schedule, {trip(from), stop_index{1}}, {trip(to), stop_index{0}}),
              is_next && follows)
              << "round " << round << ", " << date << ", trips " << from << " and " << to;
          is_next = is_next && !follows;
        }
      }
    }
  }
}

TEST_F(gtfs_transfers, a_block_does_not_carry_passengers_through_a_break_or_an_empty_run) {
  start_over();
  add({"1", "West", "08:00", "H1", "09:00", "b"});
  add({"2", "H1", "10:01", "East", "11:00", "b", "WEEK"});
  add({"3", "Near", "09:30", "East", "11:00", "b", "WEEKEND"});
  EXPECT_EQ(best_with(""), "1>2");
  EXPECT_EQ(best(kSaturday), "none");
}

TEST_F(gtfs_transfers, a_linked_trip_replaces_the_blocks_successor_on_its_days) {
  start_over();
  add({"1", "West", "08:00", "H1", "09:00", "b"});
  add({"2", "H1", "09:02", "East", "10:00", "b"});
  add({"3", "H1", "09:04", "South", "10:00", "", "WEEKEND"});
  EXPECT_EQ(best_with("H1,H1,4,,,,1,3"), "1=2");
  EXPECT_EQ(best(kSaturday), "none");
  EXPECT_EQ(best(kSaturday, "South"), "1=3");
}

TEST_F(gtfs_transfers, a_train_splits) {
  add({"2", "H1", "09:02", "East", "10:00"});
  add({"3", "Near", "09:04", "South", "10:00"});
  EXPECT_EQ(best_with(",,4,,,,1,2\n,,4,,,,1,3"), "1=2");
  EXPECT_EQ(best(kFriday, "South"), "1=3");
}

TEST_F(gtfs_transfers, a_linked_trip_may_belong_to_the_next_service_day) {
  start_over();
  add({"1", "West", "23:00", "H1", "24:10"});
  add({"2", "H1", "00:12", "East", "01:00", "", "WEEKEND"});
  EXPECT_EQ(best_with(",,4,,,,1,2"), "1=2");
  EXPECT_EQ(best("2026-11-26"), "none");
}

TEST_F(gtfs_transfers, reports_rows_that_cannot_be_used) {
  add_onward_trips();
  add({"8", "H1", "08:50", "South", "10:00"});
  add({.id = "9",
       .from = "H1",
       .departs = "09:02",
       .to = "South",
       .arrives = "10:00",
       .boards = false});
  add({"wk", "West", "06:00", "H1", "07:00", "", "WEEK"});
  add({"we", "H1", "07:00", "South", "08:00", "", "WEEKEND"});
  load(R"(Hub,Hub,6
Hub,Hub,2,soon
Hub,Hub,2,-60
Hub,Hub,2,86401
Hub,,2,60
,,4,,,,1
Hub,Nowhere,1
Hub,Hub,1,,NO
Hub,Hub,1,,,,no
West,Hub,1,,,,1
,,4,,,,1,8
,,4,,,,1,9
,,4,,,,wk,we
Hub,Hub,2,60
Hub,Hub,2,1800
Hub,Hub,2,1800
Hub,Hub,1,,IDLE
Near,Hub,1
South,East,2
Hub,Hub,1,,OUT,,wk
,,4,,,,1,5
,,5,,,,1,5)");
  EXPECT_THAT(
      about_transfers(report.findings),
      UnorderedElementsAre(
          "2 bad_transfer_type", "3 bad_transfer_time", "4 bad_transfer_time",
          "5 bad_transfer_time", "6 transfer_incomplete", "7 transfer_incomplete", "8 orphan_stop",
          "9 orphan_route", "10 orphan_trip", "11 transfer_stop_not_called", "12 through_times",
          "13 through_not_bookable", "14 through_no_common_day", "15 transfer_conflict",
          "20 transfer_time_missing", "21 transfer_route_mismatch", "22 transfer_conflict"));
  EXPECT_THAT(
      about_transfers(report.ignored_rows),
      UnorderedElementsAre("17 duplicate_transfer", "18 transfer_unused", "19 transfer_unused"));
  EXPECT_EQ(rules.least(schedule, station("Hub"), station("Hub")), std::chrono::minutes{30});
}

TEST_F(gtfs_transfers, reports_blocks_that_cannot_be_followed) {
  start_over();
  add({"1", "West", "08:00", "H1", "09:00", "b"});
  add({"2", "H1", "08:59", "East", "10:00", "b"});
  add({.id = "3",
       .from = "East",
       .departs = "10:00",
       .to = "South",
       .arrives = "11:00",
       .block = "b",
       .boards = false});
  EXPECT_EQ(best_with(""), "none");
  EXPECT_THAT(about_transfers(report.notes, "trips.txt"),
              ElementsAre("3 block_overlap", "4 through_not_bookable"));
}

TEST_F(gtfs_transfers, stored_references_are_checked) {
  add_onward_trips();
  load("H1,H2,1\n,,4,,,,1,5");
  auto const damaged = [&](auto change) {
    auto table = *schedule.transfers;
    change(table);
    auto copy = schedule;
    copy.transfers = std::make_shared<transfer_table const>(table);
    return encode_timetable(copy, 0);
  };
  for (auto const& bytes : {
           damaged([](transfer_table& t) { t.trips.back().service = service_id{99}; }),
           damaged([](transfer_table& t) { t.trips[0].days = 99; }),
           damaged([](transfer_table& t) { t.trips[0].platforms.pop_back(); }),
           damaged([](transfer_table& t) { std::ranges::reverse(t.trips); }),
           damaged([](transfer_table& t) { t.rules[0].to.station = station_id{99}; }),
           damaged([](transfer_table& t) { t.rules[0].minimum_s = -2; }),
           damaged([](transfer_table& t) { t.links[0].to = 99; }),
           damaged([](transfer_table& t) { t.links[0].from_stop = stop_index{2}; }),
           damaged([](transfer_table& t) { t.links[0].unless = {99}; }),
       }) {
    EXPECT_THROW(decode_timetable(bytes), corrupt_bytes);
  }
}

}  // namespace
}  // namespace chepiao::test::gtfs_transfer_tests
