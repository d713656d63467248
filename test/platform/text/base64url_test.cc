#include "platform/text/base64url.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

std::string encoded(std::string_view text) {
  return to_base64url(std::as_bytes(std::span{text.data(), text.size()}));
}

// The vectors of RFC 4648, section 10, without their padding.
TEST(base64url, is_that_of_the_standard) {
  EXPECT_EQ(encoded(""), "");
  EXPECT_EQ(encoded("f"), "Zg");
  EXPECT_EQ(encoded("fo"), "Zm8");
  EXPECT_EQ(encoded("foo"), "Zm9v");
  EXPECT_EQ(encoded("foob"), "Zm9vYg");
  EXPECT_EQ(encoded("fooba"), "Zm9vYmE");
  EXPECT_EQ(encoded("foobar"), "Zm9vYmFy");
  EXPECT_EQ(encoded("\xFB\xFF"), "-_8");
}

TEST(base64url, comes_back_and_has_one_spelling) {
  auto bytes = std::vector<std::byte>{};
  for (auto i = 0; i < 300; ++i) {
    EXPECT_EQ(from_base64url(to_base64url(bytes)), bytes);
    bytes.push_back(static_cast<std::byte>(i * 37));
  }
  for (auto const* wrong : {"Z", "Zh", "Zm9=", "Zm 8", "Zm9/"}) {
    EXPECT_EQ(from_base64url(wrong), std::nullopt) << wrong;
  }
}

TEST(base64, is_that_of_the_standard_with_its_padding) {
  auto const of = [](std::string_view text) {
    return to_base64(std::as_bytes(std::span{text.data(), text.size()}));
  };
  EXPECT_EQ(of(""), "");
  EXPECT_EQ(of("f"), "Zg==");
  EXPECT_EQ(of("fo"), "Zm8=");
  EXPECT_EQ(of("foo"), "Zm9v");
  EXPECT_EQ(of("\xFB\xFF"), "+/8=");
  auto bytes = std::vector<std::byte>{};
  for (auto i = 0; i < 100; ++i) {
    EXPECT_EQ(from_base64(to_base64(bytes)), bytes);
    bytes.push_back(static_cast<std::byte>(i * 37));
  }
  for (auto const* wrong : {"Zg", "Zg=", "Zg===", "Zm9v====", "=", "-_8="}) {
    EXPECT_EQ(from_base64(wrong), std::nullopt) << wrong;
  }
}

TEST(base64, accepts_unused_bits_only_when_lenient) {
  EXPECT_EQ(from_base64("Zh=="), std::nullopt);
  EXPECT_EQ(from_base64_lenient("Zh=="), from_base64("Zg==").value());
  for (auto const* wrong : {"Zh", "Z===", "Zm 8", "-_8=", "Z=g="}) {
    EXPECT_EQ(from_base64_lenient(wrong), std::nullopt) << wrong;
  }
}

}  // namespace
}  // namespace chepiao
