#include "platform/text/hex.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(hex, writes_lower_case_and_reads_either) {
  auto bytes = std::array<std::byte, 2>{};
  ASSERT_TRUE(from_hex("0aFf", bytes));
  EXPECT_EQ(to_hex(bytes), "0aff");
  for (auto const* bad : {"", "0af", "0aff00", "0x0a", "-1ff", "+1ff", " aff", "0agg"}) {
    EXPECT_FALSE(from_hex(bad, bytes)) << bad;
  }
}

}  // namespace
}  // namespace chepiao
