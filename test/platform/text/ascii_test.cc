#include "platform/text/ascii.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(ascii, changes_the_case_of_ascii_letters_only) {
  EXPECT_EQ(lower_case("@AZ[Ü汉"), "@az[Ü汉");
  EXPECT_EQ(upper_case("`az{ü汉"), "`AZ{ü汉");
  EXPECT_TRUE(equals_ignoring_case("Bearer", "bEARER"));
  EXPECT_FALSE(equals_ignoring_case("Bearer", "Bearer "));
  EXPECT_FALSE(equals_ignoring_case("[", "{"));
}

TEST(ascii, trims_only_the_named_blanks) {
  EXPECT_EQ(trim("\t a b \r\n", kWhitespace), "a b");
  EXPECT_EQ(trim("\t a\r\n ", kSpaceOrTab), "a\r\n");
  EXPECT_EQ(trim_end(" a ", kSpaceOrTab), " a");
  EXPECT_EQ(trim("  ", kSpaceOrTab), "");
}

TEST(ascii, blanks_control_characters) {
  EXPECT_EQ(blank_controls("a\r\n\x7F汉"), "a   汉");
}

}  // namespace
}  // namespace chepiao
