#include "platform/base/guarded_clock.h"

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"

namespace chepiao::guarded_clock_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::days;

struct moved_stopwatch final : stopwatch {
  milliseconds elapsed() const override { return passed; }
  milliseconds passed{12'345};
};

// A server that starts so long after its journal's end.
struct start {
  explicit start(milliseconds gap, days gap_max = days{45}, milliseconds idle = 0ms) {
    system.advance(gap);
    time.check_against({.journal_end = end, .last_run = end + idle}, gap_max);
    time.review();
  }
  // The next start, after a server that has written to its journal until its end.
  start(start& earlier, instant system_time) {
    system.set(system_time);
    time.check_against({.journal_end = earlier.time.now(), .evidence = earlier.time.review()},
                       days{45});
    time.review();
  }
  void pass(milliseconds by) {
    system.advance(by);
    steady.passed += by;
    time.review();
  }

  test::manual_clock system;
  instant const end = system.now();
  moved_stopwatch steady;
  guarded_clock time{system, steady, {}};
};

TEST(guarded_clock, believes_a_night_a_weekend_and_a_holiday) {
  for (auto const gap : {0h, 8h, 62h, 7 * 24h}) {
    auto const s = start{gap};
    EXPECT_EQ(s.time.status(), clock_status::ok);
    EXPECT_EQ(s.time.now(), s.end + gap);
  }
}

TEST(guarded_clock, goes_on_from_the_last_run_until_a_long_gap_is_confirmed) {
  auto s = start{days{45} + 1ms};
  s.pass(1h);
  EXPECT_EQ(status_of(s.time), clock_status::unconfirmed);
  EXPECT_EQ(s.time.now(), s.end + 1h);
  EXPECT_EQ(sign_in_time(s.time), s.system.now());
  s.time.confirm();
  EXPECT_EQ(s.time.status(), clock_status::ok);
  EXPECT_EQ(s.time.now(), s.system.now());
  EXPECT_EQ(s.time.jumps(), 0U);
}

TEST(guarded_clock, needs_no_confirmation_once_the_system_clock_is_corrected) {
  for (auto const wrong : {days{4000}, days{-1}}) {
    auto s = start{wrong};
    s.pass(30s);
    EXPECT_NE(s.time.status(), clock_status::ok);
    s.system.set(s.end + 10min);
    EXPECT_EQ(s.time.now(), s.end + 10min);
    EXPECT_EQ(s.time.status(), clock_status::ok);
  }
}

TEST(guarded_clock, counts_the_gap_from_the_last_run_of_a_server_that_sold_nothing) {
  EXPECT_EQ(start(days{100}, days{45}, days{99}).time.status(), clock_status::ok);
}

TEST(guarded_clock, believes_any_gap_without_a_limit) {
  EXPECT_EQ(start(days{4000}, days{0}).time.status(), clock_status::ok);
}

TEST(guarded_clock, is_behind_until_it_reaches_the_journal) {
  auto s = start{-8h};
  EXPECT_FALSE(overrules_journal(s.time));
  EXPECT_EQ(s.time.status(), clock_status::behind);
  EXPECT_EQ(s.time.now(), s.end - 8h);
  s.pass(8h);
  EXPECT_EQ(s.time.status(), clock_status::ok);
}

TEST(guarded_clock, does_not_follow_a_change_once_it_has_believed_the_system_clock) {
  auto s = start{1h};
  s.system.advance(days{4000});
  s.time.review();
  EXPECT_EQ(s.time.now(), s.end + 1h);
  EXPECT_EQ(s.time.status(), clock_status::changed);
  EXPECT_EQ(sign_in_time(s.time), s.end + 1h);
  s.system.set(s.end + 1h);
  EXPECT_EQ(s.time.status(), clock_status::ok);
}

TEST(guarded_clock, takes_a_confirmed_time_as_sure_in_any_status) {
  auto s = start{-8h};
  s.time.confirm();
  EXPECT_TRUE(overrules_journal(s.time));
  s.system.advance(days{100});
  s.pass(1s);
  EXPECT_EQ(s.time.status(), clock_status::changed);
  s.time.confirm();
  EXPECT_EQ(s.time.status(), clock_status::ok);
  EXPECT_EQ(s.time.sure_time(), s.system.now());
}

TEST(guarded_clock, is_sure_of_a_gap_after_a_day_of_running) {
  auto s = start{days{30}};
  s.pass(23h);
  EXPECT_EQ(s.time.sure_time(), s.end + 23h);
  s.pass(1h);
  EXPECT_EQ(s.time.sure_time(), s.time.now());
}

TEST(guarded_clock, doubts_a_leap_across_restarts_until_it_is_sure) {
  auto first = start{days{45}};
  EXPECT_EQ(first.time.now(), first.end + days{45});
  first.pass(23h);
  auto second = start{first, first.system.now()};
  EXPECT_EQ(second.time.status(), clock_status::doubtful);
  second.pass(1h);
  EXPECT_EQ(second.time.status(), clock_status::ok);
}

TEST(guarded_clock, has_no_doubt_about_many_short_gaps) {
  auto first = start{days{5}};
  auto second = start{first, first.system.now() + days{5}};
  EXPECT_FALSE(is_in_doubt(second.time));
}

TEST(guarded_clock, ends_a_doubt_on_confirmation) {
  auto s = start{days{30}};
  EXPECT_TRUE(is_in_doubt(s.time));
  s.time.confirm();
  EXPECT_FALSE(is_in_doubt(s.time));
}

TEST(guarded_clock, becomes_sure_on_a_server_that_is_off_every_night) {
  auto first = start{14h};
  first.pass(10h);
  auto second = start{first, first.system.now() + 14h};
  second.pass(10h);
  auto third = start{second, second.system.now() + 14h};
  EXPECT_EQ(third.time.sure_time(), first.end + 20h);
  third.pass(4h);
  EXPECT_EQ(third.time.sure_time(), first.end + 14h + 24h);
}

TEST(guarded_clock, overrules_a_journal_that_a_wrong_start_has_dated_ahead) {
  auto wrong = start{days{30}};
  wrong.pass(2h);
  auto right = start{wrong, wrong.end + 3h};
  EXPECT_EQ(right.time.status(), clock_status::ok);
  EXPECT_TRUE(overrules_journal(right.time));
  right.pass(24h);
  EXPECT_EQ(right.time.sure_time(), wrong.end + 27h);
}

TEST(guarded_clock, follows_the_correction_of_a_wrong_start) {
  auto s = start{days{30}};
  s.system.set(s.end + 5min);
  s.pass(1s);
  EXPECT_EQ(s.time.now(), s.system.now());
  EXPECT_EQ(s.time.status(), clock_status::ok);
}

}  // namespace
}  // namespace chepiao::guarded_clock_test
