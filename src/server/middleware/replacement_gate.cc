#include "server/middleware/replacement_gate.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>

#include "server/common/answers.h"
#include "server/common/connection_refusals.h"

namespace chepiao::api {
namespace {

bool is_open_when_replaced(contract::operation const& operation) {
  constexpr auto kOpenPaths = std::to_array<std::string_view>(
      {"/api/v1/sessions", "/api/v1/challenges", "/api/v1/provider-sign-ins", "/api/v1/password-",
       "/api/v1/me/second-factor", "/api/v1/admin/connections/", "/api/v1/admin/clock/"});
  // Agencies' tasks go on, and what they order is refused by the pipeline.
  return operation.method == "GET" || operation.has_envelope ||
         operation.pattern.ends_with("-searches") ||
         std::ranges::any_of(kOpenPaths,
                             [&](auto each) { return operation.pattern.starts_with(each); });
}

}  // namespace

http::handler with_replacement_gate(contract::operation const& operation,
                                    live_value<bool> is_replaced,
                                    http::handler next) {
  if (is_open_when_replaced(operation)) return next;
  return [is_replaced = std::move(is_replaced), next = std::move(next)](
             http::request&& request, std::unique_ptr<http::responder> reply) {
    if (is_replaced.get()) return reply->respond(refused(refusal{refusal_code::server_replaced}));
    next(std::move(request), std::move(reply));
  };
}

}  // namespace chepiao::api
