#include <string>
#include <string_view>

#include "contract/service.h"
#include "server/common/openapi_text.h"
#include "server/ops/ops_endpoints.h"

namespace chepiao::api::ops {
namespace {

result<http::response> get_health(public_context const&) {
  return plain_text("ok\n");
}

// A node serves this handler only while it leads.
result<http::response> get_leadership(request_context const&) {
  return plain_text("leader\n");
}

result<http::response> get_readiness(request_context const& c) {
  if (!c.sales.ready()) return refuse(refusal_code::stopping);
  if (auto const why = c.version.facts.read_only()) return refuse(*why);
  if (c.sales.figures().storage_full) return refuse(refusal_code::storage_full);
  return plain_text("ready\n");
}

result<contract::rendered_json> get_openapi(public_context const&) {
  return contract::rendered_json{std::string{openapi_text()}};
}

result<http::response> get_reference_style(public_context const& c) {
  return shared_answer(c.request, "text/css; charset=utf-8", std::string{openapi_style()});
}

// Swagger UI sets style attributes, and has its icons in data: URLs.
constexpr auto kReferencePolicy =
    "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
    "object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

result<http::response> get_reference_page(public_context const& c) {
  // On first use, because it would be a large part of every start.
  static auto const page = openapi_page(openapi_text());
  auto response = shared_answer(c.request, "text/html; charset=utf-8", page);
  response.headers.emplace_back("Content-Security-Policy", kReferencePolicy);
  return response;
}

}  // namespace

http::response plain_text(std::string_view text) {
  auto response = private_json(200, std::string{text});
  response.content_type = "text/plain; charset=utf-8";
  return response;
}

void add_static_endpoints(endpoint_table& table) {
  table.add<op::getHealth>(get_health);
  table.add<op::getOpenApi>(get_openapi);
  table.add<op::getApiPage>(get_reference_page);
  table.add<op::getApiStyle>(get_reference_style);
}

void add_leader_endpoints(endpoint_table& table, metric_sources const& sources) {
  table.add<op::getReadiness>(get_readiness);
  table.add<op::getLeadership>(get_leadership);
  table.add<op::getMetrics>([sources](request_context const& c) -> result<http::response> {
    return leader_metrics(c, sources);
  });
}

}  // namespace chepiao::api::ops
