#include "identity/abuse/crowd_table.h"

#include <gtest/gtest.h>

#include "test/support/seeded_rng.h"

namespace chepiao::test {
namespace {

struct debt {
  std::int64_t owed;
  std::int64_t worth(instant) const { return owed; }
};

TEST(crowd_table, remembers_who_owes_most_whoever_else_comes) {
  auto table = crowd_table<debt>{1024, {1, 2}};
  auto chance = seeded_rng{3};
  for (auto who = std::uint64_t{1}; who <= 100; ++who) {
    table.with(who, {}, [](debt& d) { d.owed = 1'000; });
  }
  for (auto i = 0; i < 100'000; ++i) {
    table.with(chance.next_u64(), {}, [](debt& d) { d.owed += 1; });
  }
  auto remembered = 0;
  for (auto who = std::uint64_t{1}; who <= 100; ++who) {
    remembered += table.with(who, {}, [](debt const& d) { return d.owed == 1'000; }) ? 1 : 0;
  }
  EXPECT_EQ(remembered, 100);
}

TEST(crowd_table, never_grows) {
  auto table = crowd_table<debt>{64, {1, 2}};
  auto chance = seeded_rng{3};
  for (auto i = 0; i < 10'000; ++i) {
    table.with(chance.next_u64(), {}, [](debt& d) { d.owed = 5; });
  }
  auto seen = 0;
  table.each([&](std::uint64_t, debt const&) { ++seen; });
  EXPECT_EQ(seen, 64);
}

}  // namespace
}  // namespace chepiao::test
