#include "server/cluster/forwarded_routes.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

namespace chepiao::test::forwarded_routes_tests {
namespace {

TEST(forwarded_routes, take_whatever_the_leader_takes) {
  auto world = shop{};
  world.open_agencies();
  auto const forwarded = api::forwarded_routes({}, {});
  for (auto const& row : world.routes()) {
    auto const found = std::ranges::find_if(forwarded, [&](http::route const& each) {
      return each.method == row.method && each.pattern == row.pattern;
    });
    ASSERT_NE(found, forwarded.end()) << row.method << ' ' << row.pattern;
    EXPECT_EQ(found->body_max, row.body_max) << row.method << ' ' << row.pattern;
  }
}

}  // namespace
}  // namespace chepiao::test::forwarded_routes_tests
