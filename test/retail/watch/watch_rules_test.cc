#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "retail/watch_rules/departure_window.h"
#include "retail/watch_rules/lasting_refusal.h"
#include "retail/watch_rules/match_tally.h"
#include "retail/watch_rules/train_numbers.h"

namespace chepiao::test::watch_rules_tests {
namespace {

using texts = std::vector<std::string>;

bool matches(std::string const& typed, texts const& run) {
  return train_numbers{texts{typed}}.contains(run);
}

TEST(train_numbers, ignore_case_width_and_spaces) {
  for (auto const* const typed : {"G17", "g17", "Ｇ１７", "ｇ17", " G 17　", "G17次"}) {
    EXPECT_TRUE(matches(typed, {"G17"})) << typed;
    EXPECT_FALSE(matches(typed, {"G171"})) << typed;
    EXPECT_FALSE(matches(typed, {"D17"})) << typed;
  }
  EXPECT_TRUE(matches("ice123", {"ICE 123"}));
  EXPECT_FALSE(matches("　", {"G17"}));
}

TEST(train_numbers, match_any_number_of_a_run) {
  for (auto const* const typed : {"K598", "K599", "k598/k599", "K598/9", "K598／599"}) {
    EXPECT_TRUE(matches(typed, {"K598", "K599"})) << typed;
  }
  EXPECT_TRUE(matches("K598/9", {"K599"}));
  EXPECT_TRUE(matches("K99/102", {"K102"}));
  EXPECT_FALSE(matches("K598/9", {"9"}));
  EXPECT_FALSE(matches("K598/9", {"K9"}));
}

TEST(train_numbers, match_patterns) {
  EXPECT_TRUE(matches("g＊", {"G7"}));
  EXPECT_TRUE(matches("D7##", {"D701"}));
  EXPECT_FALSE(matches("D7##", {"D7001"}));
  EXPECT_FALSE(matches("G*", {"D7"}));
}

TEST(train_numbers, split_a_list_but_not_a_name) {
  for (auto const* const typed :
       {"G1,G3", "G1， G3", "G1、G3", "G1 G3", "G 1, G 3", "G 1 G 3", "G1次和G3次", "G1次G3次"}) {
    EXPECT_TRUE(matches(typed, {"G1"}) && matches(typed, {"G3"})) << typed;
  }
  EXPECT_TRUE(matches("RE1 4711", {"RE1 4711"}));
  EXPECT_FALSE(matches("RE1 4711", {"RE1"}));
  EXPECT_FALSE(matches("ICE 123", {"123"}));
}

TEST(train_numbers, rank_by_the_first_entry_that_matches) {
  auto const wanted = train_numbers{texts{"k4", "G3", "G*", "K1"}};
  EXPECT_EQ(wanted.rank_of(texts{"K1", "K4"}), 0U);
  EXPECT_EQ(wanted.rank_of(texts{"G3"}), 1U);
  EXPECT_EQ(wanted.rank_of(texts{"G5"}), 2U);
  EXPECT_EQ(wanted.rank_of(texts{"D5"}), 4U);
}

TEST(departure_window, ends_on_the_morning_after_each_date) {
  auto const night = departure_window{20 * 60, 2 * 60};
  auto const dates = std::vector<service_day>{{10}, {11}, {5}};
  EXPECT_EQ(night.boarding_days(dates), (std::vector<service_day>{{10}, {11}, {12}, {5}, {6}}));
  EXPECT_TRUE(night.contains(dates, {10}, 20 * 60));
  EXPECT_TRUE(night.contains(dates, {12}, 2 * 60));
  EXPECT_FALSE(night.contains(dates, {10}, 60)) << "the night before";
  EXPECT_FALSE(night.contains(dates, {12}, 21 * 60)) << "the night after";
  EXPECT_FALSE(night.contains(dates, {11}, 12 * 60));
}

TEST(departure_window, within_a_day_adds_no_date) {
  auto const morning = departure_window{8 * 60, 9 * 60};
  auto const dates = std::vector<service_day>{{10}};
  EXPECT_EQ(morning.boarding_days(dates), dates);
  EXPECT_TRUE(morning.contains(dates, {10}, 9 * 60));
  EXPECT_FALSE(morning.contains(dates, {10}, 9 * 60 + 1));
}

TEST(departure_window, judges_times_that_a_delay_carries_past_midnight) {
  auto const day = service_day{100};
  auto const dates = std::vector{day};
  constexpr auto kTenPastMidnight = 24 * 60 + 10;
  EXPECT_TRUE((departure_window{20 * 60, 23 * 60 + 59}.contains(dates, day, kTenPastMidnight)));
  EXPECT_FALSE((departure_window{0, 23 * 60}.contains(dates, day, kTenPastMidnight)));
  EXPECT_TRUE((departure_window{20 * 60, 60}.contains(dates, day, kTenPastMidnight)));
  EXPECT_FALSE((departure_window{20 * 60, 5}.contains(dates, day, kTenPastMidnight)));
}

TEST(departure_window, has_its_latest_arrival_after_its_start) {
  auto const by_six = departure_window{0, 24 * 60, 18 * 60};
  EXPECT_TRUE(by_six.arrives_in_time(8 * 60, 18 * 60));
  EXPECT_FALSE(by_six.arrives_in_time(20 * 60, 31 * 60)) << "07:00, but of the next day";
  auto const overnight = departure_window{20 * 60, 2 * 60, 8 * 60};
  EXPECT_TRUE(overnight.arrives_in_time(21 * 60, 31 * 60));
  EXPECT_TRUE(overnight.arrives_in_time(60, 8 * 60));
  EXPECT_FALSE(overnight.arrives_in_time(60, 9 * 60));
}

TEST(match_tally, names_the_last_obstacle_and_the_unmatched_trains) {
  auto tally = match_tally{{"g1", "G*", "G99"}, {"G5", "Alpine Express", "the early one"}};
  EXPECT_EQ(tally.obstacle(), watch_criterion::route);
  tally.add_result(watch_criterion::window);
  tally.add_result(watch_criterion::trains);
  tally.add_numbers(texts{"G1"});
  tally.add_numbers(texts{"Alpine Express"});
  EXPECT_EQ(tally.unmatched_exclusions(), texts{"the early one"});
  EXPECT_EQ(tally.obstacle(), watch_criterion::window);
  EXPECT_EQ(tally.unmatched_trains(), texts{"G99"});
}

TEST(lasting_refusal, leaves_out_what_another_train_can_cure) {
  EXPECT_EQ(lasting_scope(refusal_code::child_alone, true), refusal_scope::job);
  EXPECT_EQ(lasting_scope(refusal_code::child_alone, false), std::nullopt);
  EXPECT_EQ(lasting_scope(refusal_code::journey_conflict, true), std::nullopt);
}

}  // namespace
}  // namespace chepiao::test::watch_rules_tests
