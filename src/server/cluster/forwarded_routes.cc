#include "server/cluster/forwarded_routes.h"

#include <algorithm>
#include <optional>

#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/middleware/route.h"

namespace chepiao::api {
namespace {

// A follower cannot check credentials, but a body above the usual limit needs some.
std::optional<http::response> require_credentials(http::request const& head) {
  return head.header("authorization") || head.header("x-cp-signature")
             ? std::nullopt
             : std::optional{refused(refusal_code::unauthenticated)};
}

}  // namespace

std::vector<http::route> forwarded_routes(std::vector<http::route> const& local,
                                          http::handler const& forward) {
  auto routes = std::vector<http::route>{};
  for (auto const& operation : contract::operations()) {
    auto const is_local = std::ranges::any_of(local, [&](http::route const& each) {
      return each.method == operation.method && each.pattern == operation.pattern;
    });
    if (!is_local) {
      routes.push_back(plain_route(
          {.operation = operation,
           .handle = forward,
           .admit = operation.body_max > kBodyBytesMax ? require_credentials : nullptr}));
    }
  }
  return routes;
}

}  // namespace chepiao::api
