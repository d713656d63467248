#include "platform/base/order_reference.h"

#include <set>

#include <gtest/gtest.h>

namespace chepiao::test::order_reference_tests {
namespace {

// References are printed on tickets: this value must hold in every release.
TEST(order_reference, never_changes) {
  EXPECT_EQ(to_text(reference_of({0x01a2a58ff676ad28, 0x696be473e13bbcb7})), "8J2HNWQR");
}

TEST(order_reference, depends_on_both_halves_of_the_id) {
  auto seen = std::set<order_reference>{};
  for (auto n = std::uint64_t{1}; n <= 1000; ++n) {
    seen.insert(reference_of({.high = n << 16U, .low = 7}));
    seen.insert(reference_of({.high = 7, .low = n}));
  }
  EXPECT_EQ(seen.size(), 2000U);
}

TEST(order_reference, is_read_back_in_any_case_and_with_look_alikes) {
  auto const reference = parse_order_reference("o0iLl1zK");
  ASSERT_TRUE(reference);
  EXPECT_EQ(to_text(reference.value_or(order_reference{})), "001111ZK");
}

TEST(order_reference, refuses_other_text) {
  for (auto const* const text : {"", "K7QM2XP", "K7QM2XPDD", "K7QM2XPU", "K7QM-2XP", "订单AB"}) {
    EXPECT_FALSE(parse_order_reference(text)) << text;
  }
}

}  // namespace
}  // namespace chepiao::test::order_reference_tests
