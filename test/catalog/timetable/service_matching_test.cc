#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/catalog/timetable/gtfs_import_fixture.h"

namespace chepiao::service_matching_test {
namespace {

using testing::ElementsAre;

struct trip {
  std::string id;
  std::string number;
  int minute = 0;  // of the day, at the first stop
  std::string stops = "ABC";
  std::string days = "daily";
};

class service_matching : public test::gtfs_import {
 protected:
  timetable made_of(std::vector<trip> const& trips, timetable const* previous = nullptr) {
    auto rows = std::string{"route_id,service_id,trip_id,trip_short_name\n"};
    auto calls = std::string{"trip_id,arrival_time,departure_time,stop_id,stop_sequence\n"};
    for (auto const& t : trips) {
      rows += fmt::format("R1,{},{},{}\n", t.days, t.id, t.number);
      auto minute = t.minute;
      for (auto const stop : t.stops) {
        calls += fmt::format("{0},{1}:{2:02},{1}:{2:02},{3},{4}\n", t.id, minute / 60, minute % 60,
                             stop, minute);
        minute += 30;
      }
    }
    put("calendar_dates.txt", "service_id,date,exception_type\nsoon,20261123,1\nlate,20270601,1\n");
    put("trips.txt", rows);
    put("stop_times.txt", calls);
    return import(previous).schedule;
  }

  // The trip id and number of each service id, after importing `next` over `first`.
  std::vector<std::string> after(std::vector<trip> const& first, std::vector<trip> const& next) {
    auto const before = made_of(first);
    auto out = std::vector<std::string>{};
    for (auto const& s : made_of(next, &before).services) {
      out.push_back(s.key.substr(8) + ' ' + (s.calls.empty() ? "withdrawn" : s.numbers.front()));
    }
    return out;
  }
};

TEST_F(service_matching, follows_trains_whose_ids_are_new_or_swapped) {
  auto const first = std::vector<trip>{{"a", "1", 480}, {"b", "2", 540}};
  EXPECT_THAT(after(first, {{"y", "1", 480}, {"x", "2", 540}}), ElementsAre("y 1", "x 2"));
  EXPECT_THAT(after(first, {{"b", "1", 480}, {"a", "2", 540}}), ElementsAre("b 1", "a 2"));
  EXPECT_THAT(after(first, {{"b", "1", 480}}), ElementsAre("b 1", "b~1 withdrawn"));
}

TEST_F(service_matching, follows_the_number_when_times_or_stops_change_too) {
  auto const first = std::vector<trip>{{"a", "1", 480}, {"b", "2", 540}};
  EXPECT_THAT(after(first, {{"y", "1", 540}, {"x", "2", 600, "AC"}}), ElementsAre("y 1", "x 2"));
  EXPECT_THAT(after(first, {{"y", "1", 480, "CBA"}, {"x", "9", 540}}),
              ElementsAre("a withdrawn", "x 9", "y 1"));
}

TEST_F(service_matching, gives_a_reused_key_a_new_id_only_for_another_train) {
  EXPECT_THAT(after({{"a", "1", 480}}, {{"a", "9", 600, "AB"}}), ElementsAre("a 9"));
  EXPECT_THAT(after({{"a", "1", 480}}, {{"a", "9", 600, "CBA"}}),
              ElementsAre("a~0 withdrawn", "a 9"));
}

TEST_F(service_matching, trusts_times_more_than_ids_that_look_like_numbers) {
  EXPECT_THAT(after({{"101", "", 480}, {"103", "", 492}}, {{"103", "", 481}, {"101", "", 493}}),
              ElementsAre("103 103", "101 101"));
}

TEST_F(service_matching, prefers_the_train_that_runs_on_the_coming_days) {
  EXPECT_THAT(after({{"a", "1", 480}}, {{"x", "1", 480, "ABC", "late"}, {"y", "1", 490}}),
              ElementsAre("y 1", "x 1"));
  EXPECT_THAT(after({{"a", "1", 480, "ABC", "soon"}, {"b", "1", 490, "ABC", "late"}},
                    {{"a", "1", 485, "ABC", "late"}, {"b", "1", 495, "ABC", "soon"}}),
              ElementsAre("b 1", "a 1"));
}

TEST_F(service_matching, keeps_the_number_that_was_made_of_an_id) {
  EXPECT_THAT(after({{"a-", "", 480}, {"b-", "", 540}, {"c-", "", 600}},
                    {{"b-", "", 480}, {"y-", "", 545}, {"z-", "", 700}}),
              ElementsAre("b- IC a-", "y- IC b-", "c- withdrawn", "z- IC z-"));
  EXPECT_THAT(after({{"a-", "", 480}}, {{"1", "", 485}, {"2", "", 600}}),
              ElementsAre("1 IC a-", "2 IC 2"));
  EXPECT_THAT(after({{"101", "", 480}}, {{"x-1", "", 480}}), ElementsAre("x-1 101"));
  EXPECT_THAT(after({{"101", "", 480}}, {{"901", "", 480}}), ElementsAre("901 101"));
  // A period of its calendar is the same train, but one with new days may be another.
  EXPECT_THAT(after({{"101", "", 480}}, {{"901", "", 480, "ABC", "soon"}}), ElementsAre("901 101"));
  EXPECT_THAT(after({{"101", "", 480, "ABC", "soon"}}, {{"901", "", 480}}), ElementsAre("901 901"));
}

TEST_F(service_matching, merges_the_same_days_whatever_the_ids) {
  put("calendar.txt",
      "service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date\n"
      "mo,1,0,0,0,0,0,0,20260101,20591231\ntu,0,1,0,0,0,0,0,20260101,20591231\n");
  auto const before = made_of(
      {{"a", "1", 480, "AB", "mo"}, {"b", "1", 480, "AB", "soon"}, {"c", "1", 480, "AB", "tu"}});
  auto const next = made_of(
      {{"b", "1", 480, "AB", "mo"}, {"a", "1", 480, "AB", "soon"}, {"c", "1", 480, "AB", "tu"}},
      &before);
  ASSERT_EQ(next.services.size(), 2U);
  for (auto const& s : next.services) {
    for (auto const* const day : {"2026-11-24", "2026-11-30"}) {
      auto const departure = departure_id{s.id, *parse_service_day(day)};
      EXPECT_EQ(next.runs(departure), before.runs(departure)) << day;
    }
  }
}

TEST_F(service_matching, pairs_any_number_of_equal_trains) {
  auto first = std::vector<trip>{};
  auto next = std::vector<trip>{};
  for (auto i = 0; i < 100; ++i) {
    first.push_back({fmt::format("a-{}", i), "", 480});
    next.push_back({fmt::format("b-{}", i), "", 480});
  }
  EXPECT_EQ(after(first, next).size(), 100U);
}

}  // namespace
}  // namespace chepiao::service_matching_test
