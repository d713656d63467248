#include "server/cluster/forwarded_routes.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "platform/base/clock.h"
#include "platform/http_server/router.h"
#include "server/agency/wire_answer.h"
#include "server/cluster/journal_position.h"
#include "server/common/answers.h"
#include "server/common/cluster_refusals.h"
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

// The status and Retry-After stay, for proxies and for clients that go by them.
void put_in_envelope(http::response& response) {
  if (response.status != 503 || response.content_type != "application/problem+json") {
    return;
  }
  for (auto const code :
       {refusal_code::no_leader, refusal_code::outcome_unknown, refusal_code::overloaded}) {
    if (response.body.contains(fmt::format(R"("code":"{}")", code.row().wire_code))) {
      auto why = cloud::wire_no_of(code);
      auto envelope =
          cloud::written({.code = why.code, .msg = std::move(why.msg)}, system_clock{}.now());
      response.content_type = envelope.content_type;
      response.body = std::move(envelope.body);
      return;
    }
  }
}

}  // namespace

http::handler with_envelope(http::handler next) {
  return [next = std::move(next)](http::request&& request, reply_to reply) {
    next(std::move(request), amending(std::move(reply), put_in_envelope));
  };
}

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
           .handle = operation.has_envelope ? with_envelope(forward) : forward,
           .admit = operation.body_max > kBodyBytesMax ? require_credentials : nullptr}));
    }
  }
  routes.push_back({.method = http::router::kAnyMethod,
                    .pattern = "/api/",
                    .handle = forward,
                    .body_max = kBodyBytesMax});
  return routes;
}

}  // namespace chepiao::api
