#include "server/console/pricing/pricing_routes.h"

#include <functional>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "server/console/catalog/draft_requests.h"
#include "server/console/pricing/fare_matrix.h"
#include "server/console/pricing/price_test.h"

namespace chepiao::api::admin {
namespace {

// So that the parameters are read, and their errors explained, like the fields of a draft.
boost::json::object query_as_json(http::request const& request) {
  auto out = boost::json::object{};
  for (auto const& [name, value] : request.query) {
    out.emplace(name, value);
  }
  return out;
}

// The handlers. They block, and throw draft_error.
struct pricing_api {
  draft_service& drafts;
  clock const& time;

  http::response price_test(http::request const& request) const {
    auto const query = query_as_json(request);
    auto const test = read_price_test(field_reader{query});
    auto const built = drafts.build(request.captures[0]);
    auto const now = time.now();
    auto out = boost::json::object{
        {"version", std::to_underlying(built.parent.info.number)},
        {"in_force", test_price(built.parent.content, built.content, test, now)},
        {"draft", nullptr}};
    if (request.captures[0] != draft_service::kInForce) {
      out["draft"] = test_price(built.content, built.parent.content, test, now);
    }
    return private_json(200, boost::json::serialize(out));
  }

  http::response fare_matrix(http::request const& request) const {
    auto const query = query_as_json(request);
    auto const built = drafts.build(request.captures[0]);
    return private_json(200, boost::json::serialize(fare_matrix_json(
                                 drafts.view_of(*built.source), built.content, request.captures[1],
                                 field_reader{query}, time.now())));
  }
};

}  // namespace

route_table pricing_routes(draft_service& drafts, clock const& time) {
  auto const row = [&](char const* path, std::string_view permission, auto handle) {
    return route_row{
        "GET",
        std::string{kDraftsPath} + path,
        {.access = needs(permission),
         .priority = urgency::money,
         .audit = {audit_mode::status_only}},
        queued_for_draft(drafts, true, std::bind_front(handle, pricing_api{drafts, time}))};
  };
  return {row("/{draft}/price-test", "testPrice", &pricing_api::price_test),
          row("/{draft}/services/{key}/fares", "getFareMatrix", &pricing_api::fare_matrix)};
}

}  // namespace chepiao::api::admin
