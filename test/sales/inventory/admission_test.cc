#include "sales/inventory/admission.h"

#include <algorithm>
#include <chrono>
#include <random>
#include <utility>

#include <gtest/gtest.h>

#include "sales/inventory/quota_plan.h"

namespace chepiao::admission_tests {
namespace {

using std::chrono::hours;

constexpr auto kClass = place_class_id{1};
constexpr auto kOther = place_class_id{2};
constexpr auto kWeb = channel_id{0};
constexpr auto kCounter = channel_id{3};

stretch way(int from, int to) {
  return {stop_index{static_cast<std::uint16_t>(from)}, stop_index{static_cast<std::uint16_t>(to)}};
}

departure_stock train(int segments, int seats) {
  auto const shape = departure_stock::class_shape{.place_class = kClass,
                                                  .seats = static_cast<std::uint16_t>(seats)};
  return {service_day{20'000}, static_cast<std::uint16_t>(segments), std::span{&shape, 1}};
}

void sell(departure_stock& stock, stretch s, int people) {
  for (auto i = 0; i < people; ++i) {
    auto const seat = stock.choose(0, s, 1, {}, seat_policy::best_fit);
    ASSERT_TRUE(seat.has_value());
    stock.take(0, seat->front(), s);
  }
}

sale_request asks(stretch s, hours before = hours{240}, channel_id channel = kWeb) {
  return {.stops = s, .channel = channel, .before_departure = before};
}

static_quota one_rule(protection p) {
  return static_quota{{.name = "test", .version = 1, .protections = {std::move(p)}}};
}

TEST(first_come, has_what_is_free) {
  auto stock = train(3, 10);
  sell(stock, way(0, 1), 4);
  EXPECT_EQ(admitted_count(first_come{}, stock, 0, asks(way(0, 3))), 6);
  EXPECT_EQ(admitted_count(first_come{}, stock, 0, asks(way(1, 3))), 10);
}

TEST(static_quota, keeps_seats_from_short_journeys_while_long_ones_have_them) {
  auto stock = train(5, 10);
  auto const quota = one_rule({.segments_min = 4, .seats = 6});
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(1, 3))), 4);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 4))), 10);
  sell(stock, way(1, 3), 4);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(1, 2))), 0);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(3, 5))), 4);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 5))), 6);
}

TEST(static_quota, says_apart_what_is_sold_and_what_is_kept) {
  auto stock = train(2, 3);
  auto const quota = one_rule({.segments_min = 2, .seats = 2});
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 1))), 1);
  EXPECT_EQ(admitted_count(first_come{}, stock, 0, asks(way(0, 1))), 3);
}

TEST(static_quota, releases_in_steps_before_the_departure) {
  auto const stock = train(2, 10);
  auto const quota =
      one_rule({.segments_min = 2, .seats = 8, .releases = {{hours{48}, 500}, {hours{24}, 0}}});
  auto const open = [&](int before) {
    return admitted_count(quota, stock, 0, asks(way(0, 1), hours{before}));
  };
  EXPECT_EQ(open(49), 2);
  EXPECT_EQ(open(48), 6);
  EXPECT_EQ(open(25), 6);
  EXPECT_EQ(open(24), 10);
  EXPECT_EQ(open(-1), 10);
}

TEST(static_quota, may_close_short_journeys_until_their_release) {
  auto const stock = train(4, 10);
  auto const quota = one_rule({.segments_min = 3, .permille = 1000, .releases = {{hours{72}, 0}}});
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 2), hours{73})), 0);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 3), hours{73})), 10);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 2), hours{72})), 10);
}

TEST(static_quota, keeps_seats_for_channels_stations_and_parts_of_the_run) {
  auto const stock = train(4, 10);
  auto const counter = one_rule({.channels = std::uint64_t{1} << 3U, .seats = 3});
  EXPECT_EQ(admitted_count(counter, stock, 0, asks(way(0, 4))), 7);
  EXPECT_EQ(admitted_count(counter, stock, 0, asks(way(0, 4), hours{240}, kCounter)), 10);

  auto const station = one_rule({.boards_at = {stop_index{2}}, .seats = 3});
  EXPECT_EQ(admitted_count(station, stock, 0, asks(way(0, 4))), 7);
  EXPECT_EQ(admitted_count(station, stock, 0, asks(way(2, 4))), 10);

  auto const part = one_rule({.part = way(2, 4), .segments_min = 4, .permille = 400});
  EXPECT_EQ(admitted_count(part, stock, 0, asks(way(0, 2))), 10);
  EXPECT_EQ(admitted_count(part, stock, 0, asks(way(1, 3))), 6);

  auto const other_class = one_rule({.place_class = kOther, .segments_min = 4, .seats = 9});
  EXPECT_EQ(admitted_count(other_class, stock, 0, asks(way(0, 1))), 10);
}

TEST(static_quota, nests_so_that_one_seat_may_serve_several_protections) {
  auto const stock = train(4, 10);
  auto const quota = static_quota{
      {.protections = {{.segments_min = 2, .seats = 5}, {.segments_min = 4, .seats = 3}}}};
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 1))), 5);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 2))), 7);
  EXPECT_EQ(admitted_count(quota, stock, 0, asks(way(0, 4))), 10);
}

TEST(static_quota, never_admits_what_would_eat_into_a_protection_in_random_sales) {
  for (auto seed = 0U; seed < 40; ++seed) {
    auto draw = std::mt19937{seed};
    auto const pick = [&](int below) {
      return static_cast<int>(draw() % static_cast<unsigned>(below));
    };
    auto const segments = 2 + pick(10);
    auto const seats = 5 + pick(60);
    auto stock = train(segments, seats);
    auto const level = pick(seats);
    auto const long_from = 2 + pick(segments);
    auto const quota = one_rule({.segments_min = static_cast<std::uint16_t>(long_from),
                                 .seats = static_cast<std::uint16_t>(level)});
    auto used = std::vector<int>(static_cast<std::size_t>(segments));
    for (auto step = 0; step < 300; ++step) {
      auto const from = pick(segments);
      auto const to = from + 1 + pick(segments - from);
      auto const s = way(from, to);
      auto const open = admitted_count(quota, stock, 0, asks(s));
      ASSERT_EQ(open, quota.admitted(counts_view{*stock.counts(), kClass}, kClass, asks(s)));
      auto const busiest = *std::max_element(used.begin() + from, used.begin() + to);
      auto const expected = to - from >= long_from ? int{stock.count_free(0, s)}
                                                   : std::clamp(seats - busiest - level, 0,
                                                                int{stock.count_free(0, s)});
      ASSERT_EQ(open, expected);
      if (open > 0) {
        sell(stock, s, 1);
        std::for_each(used.begin() + from, used.begin() + to, [](int& n) { ++n; });
      }
    }
  }
}

}  // namespace
}  // namespace chepiao::admission_tests
