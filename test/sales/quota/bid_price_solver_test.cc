#include "bench/bid_prices/bid_price_solver.h"

#include <utility>

#include <gtest/gtest.h>

namespace chepiao::bid_price_solver_tests {
namespace {

stretch way(int from, int to) {
  return {stop_index{static_cast<std::uint16_t>(from)}, stop_index{static_cast<std::uint16_t>(to)}};
}

std::int64_t total(std::vector<minor_units> const& prices) {
  auto sum = minor_units{0};
  for (auto const p : prices) {
    sum += p;
  }
  return count(sum);
}

TEST(bid_price_solver, asks_nothing_while_there_is_room_for_everybody) {
  auto const expected = std::vector<expected_stretch>{{way(0, 3), minor_units{900}, 50'000}};
  EXPECT_EQ(total(solve_bid_prices(untouched_view{3, 1000}, expected, {})), 0);
}

TEST(bid_price_solver, asks_for_what_a_seat_would_earn_where_too_many_come) {
  auto const expected = std::vector<expected_stretch>{{way(0, 2), minor_units{1000}, 300'000},
                                                      {way(0, 1), minor_units{600}, 300'000}};
  auto const prices = solve_bid_prices(untouched_view{2, 100}, expected, {});
  EXPECT_EQ(total(prices), 1000);    // one long journey more displaces another one
  EXPECT_GT(count(prices[0]), 600);  // a short one is not worth its first segment
}

TEST(bid_price_solver, asks_in_between_when_it_is_uncertain_whether_seats_will_do) {
  auto const expected = std::vector<expected_stretch>{{way(0, 1), minor_units{1000}, 100'000}};
  auto const price = count(solve_bid_prices(untouched_view{1, 100}, expected, {})[0]);
  EXPECT_GT(price, 200);
  EXPECT_LT(price, 800);
}

TEST(bid_price_solver, says_the_same_for_the_same) {
  auto const expected = std::vector<expected_stretch>{{way(0, 2), minor_units{1000}, 95'000},
                                                      {way(1, 3), minor_units{700}, 9'500}};
  auto const view = untouched_view{3, 100};
  EXPECT_EQ(solve_bid_prices(view, expected, {.seed = 4}),
            solve_bid_prices(view, expected, {.seed = 4}));
  EXPECT_NE(solve_bid_prices(view, expected, {.seed = 4}),
            solve_bid_prices(view, expected, {.seed = 5}));
}

}  // namespace
}  // namespace chepiao::bid_price_solver_tests
