#include "platform/base/catching_up_clock.h"

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"

namespace chepiao {
namespace {

using std::chrono::minutes;

TEST(catching_up_clock, goes_on_from_a_journal_and_lets_the_wall_clock_catch_up) {
  auto wall = test::manual_clock{};
  auto const began = wall.now();
  auto const time = catching_up_clock{wall, began + minutes{10}};
  EXPECT_EQ(time.now(), began + minutes{10});
  wall.advance(minutes{10});
  EXPECT_EQ(time.now(), began + minutes{19});
  wall.advance(minutes{90});
  EXPECT_EQ(time.now(), wall.now());
  wall.advance(minutes{10});
  EXPECT_EQ(time.now(), wall.now());
}

TEST(catching_up_clock, is_the_wall_clock_where_that_is_ahead) {
  auto wall = test::manual_clock{};
  auto const time = catching_up_clock{wall, wall.now() - minutes{10}};
  EXPECT_EQ(time.now(), wall.now());
}

}  // namespace
}  // namespace chepiao
