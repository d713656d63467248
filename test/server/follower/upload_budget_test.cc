#include "server/follower/forwarded_routes.h"

#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"

namespace chepiao::test::upload_budget_tests {
namespace {

TEST(forwarded_routes, bound_the_large_bodies_that_they_admit) {
  auto time = manual_clock{};
  auto const routes = api::forwarded_routes({}, {}, time);
  auto const& upload = *std::ranges::max_element(routes, {}, &http::route::body_max);
  auto request = http::request{};
  request.headers = {{"content-length", std::to_string(upload.body_max)}};
  EXPECT_EQ(upload.admit(request), refusal{refusal_code::unauthenticated});
  request.headers.emplace_back("authorization", "Bearer unchecked");
  for (auto i = 0; i < 4; ++i) {
    EXPECT_EQ(upload.admit(request), std::nullopt);
  }
  EXPECT_EQ(upload.admit(request), refusal{refusal_code::overloaded});
  time.advance(seconds{10});
  EXPECT_EQ(upload.admit(request), std::nullopt);
}

}  // namespace
}  // namespace chepiao::test::upload_budget_tests
