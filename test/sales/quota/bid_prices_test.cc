#include "sales/quota/bid_prices.h"

#include <chrono>
#include <numeric>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/feed/import_report.h"
#include "sales/quota/demand_estimate.h"
#include "sales/quota/demand_forecast.h"
#include "sales/quota/quota_policies.h"
#include "test/support/small_world.h"

namespace chepiao::bid_price_tests {
namespace {

using std::chrono::hours;

constexpr auto kWhole = stretch{stop_index{0}, stop_index{2}};
constexpr auto kFirstHalf = stretch{stop_index{0}, stop_index{1}};
constexpr auto kMonday = service_day{20'003};
constexpr auto kHeader = "train,weekday,class,from,to,by_day\n";

// Two trains with 100 seats from A over B to C, of which G1 sells by bid prices.
struct bid_price_quotas : testing::Test {
  bid_price_quotas() {
    for (auto const* const number : {"G1", "G2"}) {
      world.add({.number = number, .stops = {"A", "B", "C"}, .classes = {{"second", 100}}});
    }
    world.finish();
  }
  void forecast(std::string const& rows, std::string const& more_of_plan = "") {
    auto const plan = "[[plan]]\nname = 'p'\nversion = 1\nnumber = 'G1'\npolicy = 'bid_prices'\n";
    quotas.emplace(quota_book::parse(plan + more_of_plan, "quotas.toml"), world.schedule,
                   world.prices, parse_forecasts(kHeader + rows));
  }
  int admitted(stretch stops, hours before, service_day day = kMonday) const {
    return quotas->policy_for({service_id{0}, day})
        ->admitted(untouched_view{2, 100}, world.class_called("second"),
                   {.stops = stops, .before_departure = before});
  }

  test::small_world world;
  std::optional<quota_policies> quotas;
};

TEST_F(bid_price_quotas, keep_seats_for_expected_long_journeys_and_release_them_in_time) {
  forecast("G1,,second,A,C,50 50 100\nG2,,second,A,C,50 50 100\n");
  EXPECT_EQ(admitted(kWhole, hours{100}), 100);
  EXPECT_EQ(admitted(kFirstHalf, hours{100}), 0);
  EXPECT_THAT(admitted(kFirstHalf, hours{24}), testing::AllOf(testing::Gt(30), testing::Lt(70)));
  EXPECT_EQ(admitted(kFirstHalf, hours{1}), 100);
  EXPECT_EQ(quotas->policy_for({service_id{1}, kMonday}), nullptr);
}

TEST_F(bid_price_quotas, refuse_nobody_while_demand_is_below_capacity) {
  forecast("G1,,second,A,C,5 5\nG1,,second,A,B,5 5\n");
  EXPECT_GT(admitted(kFirstHalf, hours{100}), 80);
}

TEST_F(bid_price_quotas, follow_the_weekday_and_skip_what_the_train_lacks) {
  ASSERT_EQ(weekday(kMonday), 0);
  forecast("G1,,second,A,C,0\nG1,1,second,A,C,300\nG1,,first,A,C,300\nG1,,second,C,X,300\n");
  EXPECT_EQ(admitted(kFirstHalf, hours{100}), 0);
  EXPECT_EQ(admitted(kFirstHalf, hours{100}, kMonday + 1), 100);
}

TEST_F(bid_price_quotas, apply_together_with_protections) {
  forecast("G1,,second,A,C,0\n", "[[plan.protect]]\nmin_segments = 2\nseats = 30\n");
  EXPECT_EQ(admitted(kFirstHalf, hours{100}), 70);
}

TEST_F(bid_price_quotas, wake_the_waitlist_whenever_prices_fall) {
  forecast("G1,,second,A,C,300\n");
  auto const id = departure_id{service_id{0}, kMonday};
  auto const leaves = instant{hours{1000}};
  EXPECT_EQ(quotas->next_release(id, leaves, leaves - hours{5}), leaves - hours{4});
  EXPECT_EQ(quotas->next_release(id, leaves, leaves - seconds{3601}), leaves - hours{1});
  EXPECT_EQ(quotas->next_release(id, leaves, leaves - hours{1}), std::nullopt);
}

TEST(forecasts, are_read_as_written_and_refused_with_the_line) {
  auto const rows = std::vector<forecast_row>{{"=G1", 6, "second", "A,1", "C", {0.25, 3}}};
  EXPECT_THAT(forecasts_csv(rows), testing::HasSubstr("'=G1"));
  EXPECT_EQ(parse_forecasts(forecasts_csv(rows)), rows);
  for (auto const* const bad : {"G1,8,s,A,C,1", "G1,,s,A,C,", "G1,,s,A,C,1 -2", "G1,,s,,C,1"}) {
    EXPECT_THAT([&] { parse_forecasts(std::string{kHeader} + bad); },
                testing::ThrowsMessage<unusable_feed>(testing::HasSubstr("forecasts.csv:2")));
  }
}

TEST(demand_estimate, sees_the_demand_behind_a_sold_out_train) {
  // 25 a day want the whole run for 8 days, but 100 seats last for 4.
  auto sales = past_departure{};
  for (auto day = std::size_t{4}; day < 8; ++day) {
    sales.push_back({kWhole, day, 25});
  }
  auto const demand = estimate_demand(2, 100, std::vector<past_departure>(4, sales));
  ASSERT_EQ(demand.size(), 1U);
  auto const& days = demand.front().by_day;
  EXPECT_GT(std::accumulate(days.begin(), days.end(), 0.0), 180);
}

}  // namespace
}  // namespace chepiao::bid_price_tests
