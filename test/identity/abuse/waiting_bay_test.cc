#include "identity/abuse/waiting_bay.h"

#include <string>

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"

namespace chepiao::test {
namespace {

class bay : public testing::Test {
 protected:
  waiting_bay::job saying(char name) {
    return [this, name](bool goes_on) { said += goes_on ? name : '-'; };
  }
  std::string look(bool is_quiet = true) {
    said.clear();
    for (auto& work : waits.take_due(time.now(), is_quiet)) work(true);
    return said;
  }

  waiting_bay waits{{.jobs_max = 4, .slow_lane_every = milliseconds{50}}};
  manual_clock time;
  std::string said;
};

TEST_F(bay, lets_go_when_the_time_has_come) {
  auto a = saying('a');
  auto b = saying('b');
  EXPECT_TRUE(waits.delay(a, time.now() + seconds{3}));
  EXPECT_TRUE(waits.delay(b, time.now() + seconds{2}));
  EXPECT_EQ(look(), "");
  time.advance(seconds{2});
  EXPECT_EQ(look(), "b");
  time.advance(seconds{2});
  EXPECT_EQ(look(), "a");
}

TEST_F(bay, moves_the_slow_lane_one_by_one_and_only_when_it_is_quiet) {
  for (auto const name : {'a', 'b', 'c'}) {
    auto job = saying(name);
    EXPECT_TRUE(waits.join_slow_lane(job));
  }
  EXPECT_EQ(look(), "a");
  EXPECT_EQ(look(), "") << "too soon";
  time.advance(milliseconds{50});
  EXPECT_EQ(look(false), "") << "others wait";
  time.advance(milliseconds{50});
  EXPECT_EQ(look(), "b");
}

TEST_F(bay, is_bounded_and_leaves_who_finds_no_place_their_job) {
  for (auto i = 0; i < 2; ++i) {
    auto one = saying('a');
    auto two = saying('b');
    EXPECT_TRUE(waits.delay(one, time.now()));
    EXPECT_TRUE(waits.join_slow_lane(two));
  }
  auto late = saying('x');
  EXPECT_FALSE(waits.delay(late, time.now()));
  EXPECT_FALSE(waits.join_slow_lane(late));
  late(true);
  EXPECT_EQ(said, "x");
  said.clear();
  for (auto& work : waits.take_all()) work(false);
  EXPECT_EQ(said, "----");
  EXPECT_EQ(waits.size(), 0U);
}

}  // namespace
}  // namespace chepiao::test
