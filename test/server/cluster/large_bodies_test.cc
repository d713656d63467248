#include "server/cluster/forwarded_routes.h"

#include <gtest/gtest.h>

#include "server/common/json_body.h"

namespace chepiao::test::large_bodies_tests {
namespace {

TEST(forwarded_routes, take_a_large_body_only_with_credentials_and_never_as_from_staff) {
  auto checked = 0;
  for (auto const& route : api::forwarded_routes({}, {})) {
    EXPECT_FALSE(route.admits_only_staff) << route.pattern;
    if (route.body_max > api::kBodyBytesMax) {
      auto request = http::request{};
      EXPECT_EQ(route.admit(request).value_or(http::response{}).status, 401) << route.pattern;
      request.headers.emplace_back("authorization", "Bearer unchecked");
      EXPECT_FALSE(route.admit(request)) << route.pattern;
      ++checked;
    }
  }
  EXPECT_GT(checked, 3);
}

}  // namespace
}  // namespace chepiao::test::large_bodies_tests
