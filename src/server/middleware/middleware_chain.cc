#include "server/middleware/middleware_chain.h"

#include <utility>

#include "server/common/caller.h"
#include "server/middleware/authorization.h"
#include "server/middleware/single_headers.h"

namespace chepiao::api {
namespace {

// Refuses nothing: a bad token must still be rate-limited, and some routes work without one.
http::handler with_authentication(identity const& accounts, http::handler next) {
  return [&accounts, next = std::move(next)](http::request&& request, reply_to reply) {
    request.caller = authenticate(accounts, request);
    next(std::move(request), std::move(reply));
  };
}

}  // namespace

http::route middleware_chain::build(route_row row) const {
  return metrics.wrap(build_without_metrics(std::move(row)));
}

// Innermost stage first.
http::route middleware_chain::build_without_metrics(route_row row) const {
  auto const policy = row.operation;
  auto const is_protected = policy.is_protected();
  auto handle = audit.wrap(policy.audit, row.audit, std::move(row.handle));
  auto const record_denial = [audit = audit, &limit = denials](http::request const& request,
                                                               std::function<void()> const& then) {
    audit.record_denial(limit, request, then);
  };
  if (is_protected) {
    handle = with_authorization(accounts, policy, record_denial, std::move(handle));
  }
  if (policy.rate_limit) {
    handle = policy.scores_risk ? abuse.wrap(*policy.rate_limit, std::move(handle))
                                : abuse.wrap_count_only(*policy.rate_limit, std::move(handle));
  }
  if (is_protected || policy.rate_limit) {
    handle = with_authentication(accounts, std::move(handle));
  }
  if (policy.priority) {
    handle = shedder.wrap(*policy.priority, std::move(handle));
  }
  row.handle = with_single_headers(std::move(handle));
  auto route = plain_route(std::move(row));
  if (is_protected) {
    admit_only_authorized(accounts, policy, record_denial, route);
  }
  return route;
}

}  // namespace chepiao::api
