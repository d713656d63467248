#include "platform/text/form.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(form, keeps_or_skips_empty_values) {
  EXPECT_EQ(to_form({{"a", ""}, {"b", "x y&"}}), "a=&b=x%20y%26");
  EXPECT_EQ(to_form_skipping_empty({{"a", ""}, {"b", "x y&"}}), "b=x%20y%26");
}

TEST(form, is_read_strictly) {
  EXPECT_EQ(from_form("a=x+y=%26&b"),
            (std::map<std::string, std::string>{{"a", "x y=&"}, {"b", ""}}));
  EXPECT_FALSE(from_form("a=1&a=2"));
  EXPECT_FALSE(from_form("a=%2"));
}

}  // namespace
}  // namespace chepiao
