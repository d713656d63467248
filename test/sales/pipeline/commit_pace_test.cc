#include "sales/pipeline/commit_pace.h"

#include <gtest/gtest.h>

namespace chepiao::pace_tests {
namespace {

using namespace std::chrono_literals;

TEST(commit_pace, waits_only_while_a_crowd_is_in_flight) {
  auto pace = commit_pace{};
  auto const start = commit_pace::time_point{1h};
  EXPECT_EQ(pace.interval_after(start, 1), 0ms);
  EXPECT_EQ(pace.interval_after(start + 1ms, 64), 0ms);
  EXPECT_EQ(pace.interval_after(start + 2ms, 200), 2ms);
  EXPECT_EQ(pace.interval_after(start + 4ms, 20), 2ms);
  EXPECT_EQ(pace.interval_after(start + 1s, 20), 0ms);
}

}  // namespace
}  // namespace chepiao::pace_tests
