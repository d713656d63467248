#include "platform/text/json_members.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(json_members, read_as_empty_when_missing_or_of_another_type) {
  auto const all = parse_object(R"({"s":"x","n":7,"b":true,"o":{"k":1},"a":[1]})").value();
  EXPECT_EQ(string_at(all, "s"), "x");
  EXPECT_EQ(int64_at(all, "n"), 7);
  EXPECT_TRUE(bool_at(all, "b"));
  EXPECT_EQ(object_at(all, "o").size(), 1U);
  EXPECT_EQ(array_at(all, "a").size(), 1U);
  EXPECT_EQ(string_at(all, "n"), "");
  EXPECT_FALSE(int64_at(all, "s"));
  EXPECT_FALSE(bool_at(all, "n"));
  EXPECT_TRUE(object_at(all, "a").empty());
  EXPECT_TRUE(array_at(all, "missing").empty());
  EXPECT_FALSE(parse_object("[]"));
  EXPECT_FALSE(parse_object("{} x"));
}

TEST(json_members, can_be_read_as_text_whatever_their_type) {
  auto const all = boost::json::value(parse_object(R"({"s":"7","n":7,"z":null})").value());
  EXPECT_EQ(stringified_at(all, "s"), "7");
  EXPECT_EQ(stringified_at(all, "n"), "7");
  EXPECT_EQ(stringified_at(all, "z"), "");
  EXPECT_EQ(member_at(boost::json::value(1), "s"), nullptr);
}

}  // namespace
}  // namespace chepiao
