#include "agency/signing/json_string.h"

#include <gtest/gtest.h>

namespace chepiao::signing {
namespace {

TEST(json_string, keeps_the_escapes_that_signatures_cover) {
  EXPECT_EQ(json_string("\"\\\b\f\n\r\t"), R"("\"\\\b\f\n\r\t")");
  EXPECT_EQ(json_string({"\0\x0B\x1F", 3}), R"("\u0000\u000b\u001f")");
  EXPECT_EQ(json_string("/\x7F汉\xFF"), "\"/\x7F汉\xFF\"");
  EXPECT_EQ(json_string(""), "\"\"");
  auto expected = std::string{};
  for (auto i = 0; i < 5000; ++i) {  // longer than the serializer's buffer
    expected += "\\u0001";
  }
  EXPECT_EQ(json_string(std::string(5000, '\x01')), '"' + expected + '"');
}

}  // namespace
}  // namespace chepiao::signing
