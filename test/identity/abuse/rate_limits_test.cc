#include "identity/abuse/rate_limits.h"

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test::rate_limits_tests {
namespace {

constexpr auto kKey = siphash_key{1, 2};

class limited : public testing::Test {
 protected:
  // How many of so many at once are let in.
  int admitted(asker const& who, errand e, int tried) {
    auto in = 0;
    for (auto i = 0; i < tried; ++i) {
      in += limits.count(who, e, time.now()) ? 0 : 1;
    }
    return in;
  }

  static asker person(std::uint64_t number, std::uint64_t network = 7) {
    return {.account = account_id{number}, .device = number + 1'000'000, .network = network};
  }

  rate_rules rules;
  rate_limits limits{rules, kKey};
  manual_clock time;
};

TEST_F(limited, an_account_has_a_burst_and_then_its_pace) {
  EXPECT_EQ(admitted(person(1), errand::hold, 100), 20);
  auto const reached = limits.count(person(1), errand::hold, time.now());
  ASSERT_TRUE(reached);
  EXPECT_EQ(reached->by, limited_by::account);
  EXPECT_EQ(reached->until, time.now() + seconds{3});
  time.advance(seconds{30});
  EXPECT_EQ(admitted(person(1), errand::hold, 100), 10);
  EXPECT_EQ(admitted(person(2), errand::hold, 1), 1) << "a neighbour";
  EXPECT_EQ(admitted(person(1), errand::browse, 1), 1) << "another errand";
}

TEST_F(limited, who_is_told_when_to_come_again_is_let_in_then) {
  auto chance = seeded_rng{5};
  for (auto i = 0; i < 2'000; ++i) {
    auto const who = person(chance.below(3));
    auto const e = static_cast<errand>(chance.below(kErrands));
    time.advance(milliseconds{static_cast<std::int64_t>(chance.below(100))});
    if (auto const reached = limits.count(who, e, time.now())) {
      EXPECT_GT(reached->until, time.now());
      EXPECT_FALSE(limits.look(who, e, reached->until)) << name_of(e) << name_of(reached->by);
    }
  }
}

TEST_F(limited, a_company_behind_one_address_signs_in_and_buys_at_nine) {
  auto refused = 0;
  for (auto n = std::uint64_t{1}; n <= 2'000; ++n) {  // within a minute
    time.advance(milliseconds{30});
    auto const who = person(n);
    auto const stranger = asker{.account = {}, .device = who.device, .network = who.network};
    refused += limits.count(stranger, errand::sign_in, time.now()) ? 1 : 0;
    for (auto look = 0; look < 10; ++look) {
      refused += limits.count(who, errand::browse, time.now()) ? 1 : 0;
    }
    refused += limits.count(who, errand::hold, time.now()) ? 1 : 0;
  }
  EXPECT_EQ(refused, 0);
}

TEST_F(limited, a_flood_from_one_address_is_held_back_and_its_neighbours_are_not) {
  auto const program = asker{.account = {}, .device = 0, .network = 8};
  EXPECT_EQ(admitted(program, errand::sign_in, 10'000), 200);
  EXPECT_EQ(admitted({.account = {}, .device = 0, .network = 9}, errand::sign_in, 1), 1);
}

TEST_F(limited, looking_does_not_count) {
  for (auto i = 0; i < 1'000; ++i) {
    EXPECT_FALSE(limits.look(person(1), errand::hold, time.now()));
  }
  EXPECT_EQ(admitted(person(1), errand::hold, 100), 20);
  EXPECT_TRUE(limits.look(person(1), errand::hold, time.now()));
}

TEST_F(limited, a_clock_set_back_locks_nobody_out) {
  EXPECT_EQ(admitted(person(1), errand::hold, 100), 20);
  time.advance(-std::chrono::hours{24});
  EXPECT_EQ(admitted(person(1), errand::hold, 100), 20);
}

}  // namespace
}  // namespace chepiao::test::rate_limits_tests
