#include "platform/text/utf8.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(utf8, accepts_each_length_up_to_its_limits) {
  for (auto const* good : {"", "a\x7F", "\xC2\x80", "\xE0\xA0\x80", "\xED\x9F\xBF", "\xEE\x80\x80",
                           "\xF0\x90\x80\x80", "\xF4\x8F\xBF\xBF"}) {
    EXPECT_TRUE(is_utf8(good)) << good;
    EXPECT_EQ(repaired_utf8(good), good);
  }
}

TEST(utf8, refuses_overlong_surrogate_and_truncated_sequences) {
  for (auto const* bad : {"\x80", "\xC1\xBF", "\xE0\x9F\xBF", "\xED\xA0\x80", "\xF0\x8F\xBF\xBF",
                          "\xF4\x90\x80\x80", "\xF5\x80\x80\x80", "\xE4\xB8", "\xE4\xB8z"}) {
    EXPECT_FALSE(is_utf8(bad));
    auto rest = std::string_view{bad};
    EXPECT_FALSE(take_code_point(rest));
    EXPECT_EQ(rest, bad);
  }
  EXPECT_EQ(repaired_utf8("a\xED\xA0\x80z"), "a\uFFFD\uFFFD\uFFFDz");
}

TEST(utf8, prefix_ends_between_characters) {
  EXPECT_EQ(utf8_prefix("a汉字", 3), "a");
  EXPECT_EQ(utf8_prefix("a汉字", 4), "a汉");
  EXPECT_EQ(utf8_prefix("a汉字", 99), "a汉字");
  EXPECT_EQ(utf8_prefix("汉", 2), "");
}

TEST(utf8, shortened_text_ends_with_an_ellipsis) {
  EXPECT_EQ(shortened("四个汉字", 12), "四个汉字");
  EXPECT_EQ(shortened("四个汉字", 11), "四个…");
  EXPECT_EQ(shortened("四个汉字", 9), "四个…");
  EXPECT_EQ(shortened("四个汉字", 8), "四…");
  EXPECT_EQ(shortened("四个汉字", 3), "…");
  EXPECT_EQ(shortened("四个汉字", 2), "");
  EXPECT_EQ(shortened("a🚄b", 5), "a…");
}

}  // namespace
}  // namespace chepiao
