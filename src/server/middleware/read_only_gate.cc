#include "server/middleware/read_only_gate.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>

namespace chepiao::api {
namespace {

bool is_open_when_read_only(contract::operation const& operation) {
  constexpr auto kOpenPaths = std::to_array<std::string_view>(
      {"/api/v1/sessions", "/api/v1/challenges", "/api/v1/provider-sign-ins", "/api/v1/password-",
       "/api/v1/me/second-factor", "/api/v1/admin/connections/", "/api/v1/admin/clock/",
       "/api/v1/admin/take-over"});
  return operation.method == "GET" || operation.pattern.ends_with("-searches") ||
         std::ranges::any_of(kOpenPaths,
                             [&](auto each) { return operation.pattern.starts_with(each); });
}

}  // namespace

http::handler with_read_only_gate(contract::operation const& operation,
                                  std::function<std::optional<refusal_id>()> why,
                                  std::function<http::response(refusal_id)> refusal_of,
                                  http::handler next) {
  if (is_open_when_read_only(operation)) return next;
  return [why = std::move(why), refusal_of = std::move(refusal_of), next = std::move(next)](
             http::request&& request, std::unique_ptr<http::responder> reply) {
    if (auto const code = why()) return reply->respond(refusal_of(*code));
    next(std::move(request), std::move(reply));
  };
}

}  // namespace chepiao::api
