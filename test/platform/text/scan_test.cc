#include "platform/text/scan.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(scan, takes_fields) {
  auto rest = std::string_view{"a||b"};
  EXPECT_EQ(take_field(rest, '|'), "a");
  EXPECT_EQ(take_field(rest, '|'), "");
  EXPECT_EQ(take_field(rest, '|'), "b");
  EXPECT_EQ(rest, "");
  EXPECT_EQ(between("x='1';y='2'", "y='", "'"), "2");
  EXPECT_EQ(between("x='1", "x='", "'"), "");
}

TEST(scan, parses_only_whole_integers_that_fit) {
  EXPECT_EQ(parse_integer<int>("-12"), -12);
  EXPECT_EQ(parse_integer<int>("ff", 16), 255);
  for (auto const* bad : {"", "-1", "+1", " 1", "1x", "2147483648"}) {
    EXPECT_FALSE(parse_non_negative(bad)) << bad;
  }
}

}  // namespace
}  // namespace chepiao
