#include "platform/runtime/backoff.h"

#include <chrono>

#include <gtest/gtest.h>

namespace chepiao::backoff_tests {
namespace {

using namespace std::chrono_literals;

TEST(backoff_schedule, grows_up_to_its_maximum) {
  constexpr auto kDelays = backoff_schedule::exponential(15s, 4, 5min);
  EXPECT_EQ(kDelays.delay(0), 15s);
  EXPECT_EQ(kDelays.delay(1), 1min);
  EXPECT_EQ(kDelays.delay(2), 4min);
  EXPECT_EQ(kDelays.delay(3), 5min);
  EXPECT_EQ(kDelays.delay(1'000'000), 5min);
}

TEST(backoff_schedule, handles_a_first_delay_of_zero_or_above_the_maximum) {
  EXPECT_EQ(backoff_schedule::exponential(0s, 2, 1min).delay(100), 0s);
  EXPECT_EQ(backoff_schedule::exponential(1h, 2, 1min).delay(0), 1min);
}

TEST(backoff_schedule, repeats_its_last_step) {
  constexpr auto kDelays = backoff_schedule{5s, 1min};
  EXPECT_EQ(kDelays.size(), 2U);
  EXPECT_EQ(kDelays.delay(0), 5s);
  EXPECT_EQ(kDelays.delay(2), 1min);
}

TEST(backoff_state, blocks_from_the_given_failure_on) {
  constexpr auto kDelays = backoff_schedule{1s, 2s};
  constexpr auto kNow = instant{1000h};
  auto state = backoff_state{};
  state.fail(kDelays, kNow, 2);
  EXPECT_FALSE(state.is_blocked(kNow));
  state.fail(kDelays, kNow, 2);
  EXPECT_TRUE(state.is_blocked(kNow + 999ms));
  EXPECT_FALSE(state.is_blocked(kNow + 1s));
  state.fail(kDelays, kNow, 2);
  EXPECT_EQ(state.blocked_until, kNow + 2s);
}

}  // namespace
}  // namespace chepiao::backoff_tests
