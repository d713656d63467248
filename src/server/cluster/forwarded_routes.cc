#include "server/cluster/forwarded_routes.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/common/openapi_text.h"

namespace chepiao::api {
namespace {

constexpr auto kMebibyte = std::size_t{1} << 20U;
constexpr auto kScreenshotBodyBytesMax = 10 * kMebibyte;
constexpr auto kOpenApiMethods =
    std::to_array<std::string_view>({"get", "post", "put", "patch", "delete"});

constexpr auto kDraftPrefix = std::string_view{"/api/v1/admin/catalog/drafts/"};

// A test compares these with the limits of the leader's routes.
std::size_t body_max_of(std::string_view method, std::string_view pattern) {
  if (method == "GET") {
    return 0;
  }
  if (pattern.starts_with(kDraftPrefix)) {
    return pattern.ends_with("/feed")    ? 64 * kMebibyte
           : pattern.ends_with("/edits") ? 4 * kMebibyte
                                         : kMebibyte;
  }
  if (pattern.starts_with("/api/v1/admin/shop/")) {
    return kMebibyte;
  }
  if (pattern == "/api/report_result" || pattern == "/api/v1/agent/heartbeat") {
    return kScreenshotBodyBytesMax;
  }
  return pattern == "/api/v1/agent/tasks/{id}/result" ? kMebibyte : kBodyBytesMax;
}

// A follower cannot check credentials, but a body above the usual limit needs some.
std::optional<http::response> require_credentials(http::request const& head) {
  return head.header("authorization") || head.header("x-cp-signature")
             ? std::nullopt
             : std::optional{refused(refusal_code::unauthenticated)};
}

}  // namespace

std::vector<http::route> forwarded_routes(std::vector<http::route> const& local,
                                          http::handler const& forward) {
  auto const document = boost::json::parse(ops::openapi_text());
  auto routes = std::vector<http::route>{};
  for (auto const& path : document.at("paths").as_object()) {
    for (auto const method : kOpenApiMethods) {
      auto route = http::route{
          .method = upper_case(method), .pattern = std::string{path.key()}, .handle = forward};
      auto const is_local = std::ranges::any_of(local, [&](http::route const& each) {
        return each.method == route.method && each.pattern == route.pattern;
      });
      if (is_local || !path.value().as_object().contains(method)) {
        continue;
      }
      route.body_max = body_max_of(route.method, route.pattern);
      if (route.body_max > kBodyBytesMax) {
        route.admit = require_credentials;
      }
      routes.push_back(std::move(route));
    }
  }
  return routes;
}

}  // namespace chepiao::api
