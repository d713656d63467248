#include "sales/event/departure_status.h"

#include <gtest/gtest.h>

#include "sales/event/record.h"

namespace chepiao::departure_status_tests {
namespace {

// An hour between the stops, and ten minutes at the second.
constexpr auto kStops = std::to_array<scheduled_stop>({{0, 0}, {3600, 4200}, {7800, 7800}});

TEST(departure_status, never_lets_a_train_arrive_before_it_has_left) {
  auto const status = settled({.delays_s = {5400, 0, 0}, .platforms = {}}, {}, kStops);
  EXPECT_EQ(status.arrival_delays_s, (std::vector{5400, 1800, 0}));
  EXPECT_EQ(status.delays_s, (std::vector{5400, 1200, 0}));
}

TEST(departure_status, is_not_held_up_by_a_skipped_stop) {
  auto const status =
      settled({.delays_s = {0, 9000, 0}, .platforms = {}, .skipped = {stop_index{1}}}, {}, kStops);
  EXPECT_EQ(status.arrival_delay_at(stop_index{2}), seconds{0});
}

TEST(departure_status, remembers_that_a_delay_is_over) {
  auto const late = settled({.delays_s = {60, 60, 60}, .platforms = {}}, {}, kStops);
  auto const over = settled({.delays_s = {0, 0, 0}, .platforms = {}}, late, kStops);
  EXPECT_TRUE(over.is_back_to_normal && !over.deviates());
  EXPECT_EQ(settled(over, over, kStops), over);
  EXPECT_EQ(settled({}, {}, kStops), departure_status{});
}

TEST(departure_status, is_stored_whole) {
  auto const status =
      departure_status{{0, 60}, {}, false, {0, 120}, {stop_index{0}, stop_index{1}}, true};
  auto const records = std::vector{
      record{.at = {}, .identity = {}, .result = {}, .events = {departure_status_set{{}, status}}}};
  EXPECT_EQ(decode(encode(records)), records);
}

}  // namespace
}  // namespace chepiao::departure_status_tests
