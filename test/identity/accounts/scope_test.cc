#include "identity/accounts/scope.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(scope, holds_what_lies_below_it) {
  auto const at = [](std::string_view text) { return scope::parse(text).value(); };
  EXPECT_TRUE(scope{}.contains(at("/acme/beijing")));
  EXPECT_TRUE(at("/acme").contains(at("/acme")));
  EXPECT_TRUE(at("/acme").contains(at("/acme/beijing")));
  EXPECT_FALSE(at("/acme").contains(at("/acme-2")));
  EXPECT_FALSE(at("/acme").contains(at("/other/acme")));
  EXPECT_FALSE(at("/acme/beijing").contains(at("/acme")));
  EXPECT_FALSE(at("/acme").contains(scope{}));
}

TEST(scope, is_written_in_one_way) {
  EXPECT_EQ(scope::parse("/"), scope{});
  EXPECT_EQ(scope::parse("/a/b/c/d")->text(), "/a/b/c/d");
  for (auto const* text : {"", "acme", "//", "/acme/", "/acme//x", "/Acme", "/a b", "/..", "/票",
                           "/a/b/c/d/e", "/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}) {
    EXPECT_FALSE(scope::parse(text)) << text;
  }
}

}  // namespace
}  // namespace chepiao
