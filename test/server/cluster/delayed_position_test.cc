#include "server/cluster/delayed_position.h"

#include <gtest/gtest.h>

namespace chepiao::test::delayed_position_tests {
namespace {

using namespace std::chrono_literals;

TEST(delayed_position, is_what_was_first_seen_at_least_the_delay_ago) {
  auto const start = app::delayed_position::time_point{};
  auto earlier = app::delayed_position{1000ms};
  earlier.observe(10, start);
  earlier.observe(20, start + 600ms);
  earlier.observe(20, start + 999ms);
  EXPECT_EQ(earlier.seq(), 0U);
  earlier.observe(30, start + 1000ms);
  EXPECT_EQ(earlier.seq(), 10U);
  earlier.observe(30, start + 1600ms);
  EXPECT_EQ(earlier.seq(), 20U);
  earlier.observe(30, start + 1h);
  EXPECT_EQ(earlier.seq(), 30U);
}

}  // namespace
}  // namespace chepiao::test::delayed_position_tests
