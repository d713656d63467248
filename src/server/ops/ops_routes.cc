#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "server/common/answers.h"
#include "server/common/openapi_text.h"
#include "server/ops/ops_endpoints.h"
#include "server/ops/static_routes.h"

namespace chepiao::api::ops {
namespace {

outcome get_health(http::request const&) {
  return plain_text("ok\n");
}

// A node serves these routes only while it leads.
outcome get_leadership(http::request const&) {
  return plain_text("leader\n");
}

struct get_readiness {
  pipeline const& sales;

  outcome operator()(http::request const&) const {
    if (!sales.ready()) {
      return refuse(refusal_code::stopping);
    }
    if (sales.figures().storage_full) {
      return refuse(refusal_code::storage_full);
    }
    return plain_text("ready\n");
  }
};

// `content_type` is a literal.
http::handler static_document(std::string_view content_type, std::string text) {
  // Shared, because routes are copied.
  auto body = std::make_shared<std::string const>(std::move(text));
  return synchronous([content_type, body = std::move(body)](http::request const& request) {
    return shared_answer(request, content_type, *body);
  });
}

// Swagger UI sets style attributes, and has its icons in data: URLs.
constexpr auto kReferencePolicy =
    "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
    "object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

http::handler reference_page() {
  static auto const page = openapi_page(openapi_text());
  return synchronous([](http::request const& request) {
    auto response = shared_answer(request, "text/html; charset=utf-8", page);
    response.headers.emplace_back("Content-Security-Policy", kReferencePolicy);
    return response;
  });
}

}  // namespace

http::response plain_text(std::string_view text) {
  auto response = private_json(200, std::string{text});
  response.content_type = "text/plain; charset=utf-8";
  return response;
}

route_table static_routes() {
  return {
      {"GET", "/healthz", {.access = kPublic}, synchronous(get_health)},
      {"GET",
       "/openapi.json",
       {.access = kPublic},
       static_document("application/json", std::string{openapi_text()})},
      {"GET", "/api", {.access = kPublic}, reference_page()},
      {"GET",
       "/api/style.css",
       {.access = kPublic},
       static_document("text/css; charset=utf-8", std::string{openapi_style()})},
  };
}

route_table ops_routes(get_metrics const& metrics) {
  auto table = static_routes();
  table.push_back(
      {"GET", "/readyz", {.access = kPublic}, synchronous(get_readiness{metrics.sales})});
  table.push_back({"GET", "/leaderz", {.access = kPublic}, synchronous(get_leadership)});
  table.push_back({"GET", "/metrics", {.access = kPublic}, synchronous(metrics)});
  return table;
}

}  // namespace chepiao::api::ops
