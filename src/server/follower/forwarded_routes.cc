#include "server/follower/forwarded_routes.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "platform/runtime/token_bucket.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"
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

// The bound on large bodies. The leader reads one only from a caller who is allowed to send it, but
// a follower cannot check credentials.
class upload_budget {
 public:
  explicit upload_budget(clock const& time) : time_{time} {}

  std::optional<refusal> admit(http::request const& request, std::size_t body_max) {
    auto const bytes =
        request.header("transfer-encoding")
            ? body_max
            : parse_integer<std::size_t>(request.header("content-length").value_or("")).value_or(0);
    if (bytes <= kMebibyte || bytes > body_max) {  // the server refuses the latter
      return std::nullopt;
    }
    if (!request.header("authorization")) {
      return refusal_code::unauthenticated;
    }
    auto const now = time_.now().time_since_epoch().count();
    auto const cost = static_cast<std::int64_t>(bytes / kBytesPerMillisecond);
    auto const lock = std::scoped_lock{mutex_};
    bucket_.clamp(now, kCapacity);
    if (bucket_.take(now, cost, kCapacity) > 0) {
      return refusal_code::overloaded;
    }
    return std::nullopt;
  }

 private:
  // 256 MiB at once, and as much again in the time that a body may take to arrive.
  static constexpr auto kCapacity = std::int64_t{32'768};
  static constexpr auto kBytesPerMillisecond = std::size_t{8192};

  clock const& time_;
  std::mutex mutex_;
  token_bucket bucket_;
};

}  // namespace

std::vector<http::route> forwarded_routes(std::vector<http::route> const& local,
                                          http::handler const& forward,
                                          clock const& time) {
  auto const budget = std::make_shared<upload_budget>(time);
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
      if (route.pattern.starts_with(kDraftPrefix)) {
        route.admit = [budget, most = route.body_max](http::request const& request) {
          return budget->admit(request, most);
        };
      }
      routes.push_back(std::move(route));
    }
  }
  return routes;
}

}  // namespace chepiao::api
