#include "retail/watch/watch_order.h"

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {
namespace {

constexpr auto kJob = watch_id{0x0123'4567'89AB'CDEF};

TEST(watch_order, says_whose_it_is) {
  auto const now = manual_clock{}.now();
  auto const order = order_id_for(kJob, now);
  EXPECT_TRUE(is_order_of(order, kJob));
  EXPECT_FALSE(is_waiting_order_of(order, kJob));
  EXPECT_EQ(job_of_order(order), kJob);
  auto const waiting = waiting_order_id_for(kJob, now);
  EXPECT_TRUE(is_waiting_order_of(waiting, kJob));
  EXPECT_FALSE(is_order_of(waiting, kJob));
  EXPECT_EQ(job_of_waiting_order(waiting), kJob);
  EXPECT_LT(order, order_id_for(kJob, now + milliseconds{1}));
}

TEST(watch_order, hardly_any_other_looks_like_one) {
  auto chance = seeded_rng{1};
  auto alike = 0;
  for (auto i = 0; i < 100'000; ++i) {
    alike += job_of_order(chance.next_order_id(manual_clock{}.now())) ? 1 : 0;
  }
  EXPECT_LT(alike, 20);
}

}  // namespace
}  // namespace chepiao::test
