#include "platform/text/nearest_name.h"

#include <array>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(nearest_name, counts_edits_in_characters) {
  EXPECT_EQ(edit_distance("kitten", "sitting", 5), 3U);
  EXPECT_EQ(edit_distance("北京南", "北京西", 5), 1U);
  EXPECT_EQ(edit_distance("secnod", "second", 5), 1U);
  EXPECT_EQ(edit_distance("", "abc", 5), 3U);
  EXPECT_EQ(edit_distance("kitten", "sitting", 1), 2U);
}

TEST(nearest_name, suggests_only_what_is_near) {
  auto const known = std::array{"first", "second", "second_sleeper", "二等座"};
  EXPECT_EQ(nearest_name("Second", known), "second");
  EXPECT_EQ(nearest_name("ｓｅｃｎｏｄ", known), "second");
  EXPECT_EQ(nearest_name("first_class", known), "first");
  EXPECT_EQ(nearest_name("二等坐", known), "二等座");
  EXPECT_EQ(nearest_name("standing", known), std::nullopt);
  EXPECT_EQ(did_you_mean("frist", known), "; did you mean \"first\"?");
  EXPECT_EQ(did_you_mean("", known), "");
}

}  // namespace
}  // namespace chepiao
