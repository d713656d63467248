#include "platform/runtime/cron.h"

#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

std::string next_of(std::string_view times, std::string_view after, std::string_view zone) {
  auto const parsed = cron::parse(times);
  if (!parsed) {
    return "not understood";
  }
  auto const next = parsed->next(*parse_rfc3339(after), zone, machine_zones{});
  return next ? to_rfc3339_utc(*next) : "never";
}

TEST(cron, names_the_next_time) {
  struct line {
    char const* times;
    char const* after;
    char const* next;
  };
  for (auto const& [times, after, next] : {
           line{"* * * * *", "2026-11-22T00:00:00.000Z", "2026-11-22T00:01:00.000Z"},
           line{"30 8 * * *", "2026-11-22T00:00:00.000Z", "2026-11-22T00:30:00.000Z"},
           line{"30 8 * * *", "2026-11-22T00:30:00.000Z", "2026-11-23T00:30:00.000Z"},
           line{"0 9 * * 1-5", "2026-11-21T00:00:00.000Z", "2026-11-23T01:00:00.000Z"},
           line{"0 9 * * 7", "2026-11-21T00:00:00.000Z", "2026-11-22T01:00:00.000Z"},
           line{"*/20 10,12 * * *", "2026-11-22T02:40:00.000Z", "2026-11-22T04:00:00.000Z"},
           line{"5/25 0 * * *", "2026-11-21T16:05:00.000Z", "2026-11-21T16:30:00.000Z"},
           line{"0 0 1 * 1", "2026-11-23T00:00:00.000Z", "2026-11-29T16:00:00.000Z"},  // either
           line{"0 0 29 2 *", "2026-11-23T00:00:00.000Z", "2028-02-28T16:00:00.000Z"},
           line{"0 0 30 2 *", "2026-11-23T00:00:00.000Z", "never"},
       }) {
    EXPECT_EQ(next_of(times, after, "Asia/Shanghai"), next) << times;
  }
}

TEST(cron, follows_clocks_that_change) {
  // New York, 2026: forward on 8 March at 2:00, back on 1 November at 2:00.
  EXPECT_EQ(next_of("30 2 * * *", "2026-03-07T08:00:00.000Z", "America/New_York"),
            "2026-03-08T07:30:00.000Z");
  EXPECT_EQ(next_of("30 1 * * *", "2026-10-31T12:00:00.000Z", "America/New_York"),
            "2026-11-01T05:30:00.000Z");
  EXPECT_EQ(next_of("30 1 * * *", "2026-11-01T05:30:00.000Z", "America/New_York"),
            "2026-11-02T06:30:00.000Z");
  EXPECT_EQ(next_of("30 1 * * *", "2026-11-01T05:30:00.000Z", "Nowhere/City"), "never");
}

TEST(cron, understands_nothing_else) {
  for (auto const* text :
       {"", "*", "* * * *", "* * * * * *", "60 * * * *", "* 24 * * *", "* * 0 * *", "* * * 13 *",
        "* * * * 8", "a * * * *", "1-a * * * *", "5-1 * * * *", "*/0 * * * *", "*/2/3 * * * *",
        "1,,2 * * * *", "-1 * * * *", "*  * * * *"}) {
    EXPECT_FALSE(cron::parse(text)) << text;
  }
}

}  // namespace
}  // namespace chepiao::bureau::test
