#include <array>

#include <gtest/gtest.h>

#include "sales/booking/state/order_states.h"

namespace chepiao {
namespace {

using status = order_status;

constexpr auto kAll =
    std::array{status::init,      status::reserved, status::paid,     status::ticketed,
               status::cancelled, status::expired,  status::refunded, status::changed};

TEST(order_states, what_is_over_stays_over) {
  for (auto const over : {status::cancelled, status::expired, status::refunded, status::changed}) {
    for (auto const next : kAll) {
      EXPECT_FALSE(may_become(over, next));
    }
  }
}

TEST(order_states, nobody_gets_tickets_without_paying) {
  for (auto const before : kAll) {
    EXPECT_EQ(may_become(before, status::ticketed), before == status::paid);
    EXPECT_EQ(may_become(before, status::paid),
              before == status::init || before == status::reserved);
  }
}

TEST(order_states, only_tickets_are_refunded_or_changed) {
  for (auto const before : kAll) {
    EXPECT_EQ(may_become(before, status::refunded), before == status::ticketed);
    EXPECT_EQ(may_become(before, status::changed), before == status::ticketed);
  }
}

TEST(order_states, tickets_are_not_cancelled_and_do_not_expire) {
  EXPECT_FALSE(may_become(status::ticketed, status::cancelled));
  EXPECT_FALSE(may_become(status::ticketed, status::expired));
}

TEST(order_states, nothing_becomes_an_order_again) {
  for (auto const before : kAll) {
    EXPECT_FALSE(may_become(before, status::init));
    EXPECT_FALSE(may_become(before, status::reserved));
  }
}

}  // namespace
}  // namespace chepiao
