#include <set>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "platform/base/refusal.h"
#include "server/common/all_refusals.h"
#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

namespace chepiao::test::openapi_tests {
namespace {

namespace json = boost::json;

std::string upper(std::string_view text) {
  auto out = std::string{text};
  std::ranges::transform(out, out.begin(), [](char c) { return static_cast<char>(c & ~0x20); });
  return out;
}

void expect_references_resolve(json::object const& contract, json::value const& value) {
  if (auto const* object = value.if_object()) {
    EXPECT_NO_THROW(resolved(contract, *object)) << json::serialize(*object);
    for (auto const& [key, member] : *object) {
      expect_references_resolve(contract, member);
    }
  } else if (auto const* list = value.if_array()) {
    for (auto const& element : *list) {
      expect_references_resolve(contract, element);
    }
  }
}

std::set<std::string> parameters_of(json::object const& contract,
                                    json::object const& operation,
                                    std::string_view where) {
  auto names = std::set<std::string>{};
  if (auto const* parameters = operation.if_contains("parameters")) {
    for (auto const& each : parameters->as_array()) {
      auto const& parameter = resolved(contract, each.as_object());
      if (parameter.at("in").as_string() == where) {
        names.emplace(parameter.at("name").as_string());
      }
    }
  }
  return names;
}

std::set<std::string> captures_of(std::string const& pattern) {
  auto names = std::set<std::string>{};
  for (auto at = pattern.find('{'); at != std::string::npos; at = pattern.find('{', at + 1)) {
    names.insert(pattern.substr(at + 1, pattern.find('}', at) - at - 1));
  }
  return names;
}

TEST(contract, knows_every_route_and_no_other) {
  auto world = shop{};
  world.open_agencies();
  auto const contract = load_contract();
  auto served = std::set<std::pair<std::string, std::string>>{};
  for (auto const& route : world.routes()) {
    served.emplace(route.method, route.pattern);
  }
  auto described = std::set<std::pair<std::string, std::string>>{};
  for (auto const& [path, methods] : contract.at("paths").as_object()) {
    for (auto const& [method, operation] : methods.as_object()) {
      described.emplace(upper(method), std::string{path});
    }
  }
  EXPECT_EQ(served, described);
}

TEST(contract, describes_inputs_as_routes_take_them) {
  auto world = shop{};
  world.open_agencies();
  auto const contract = load_contract();
  for (auto const& route : world.routes()) {
    auto const& operation = operation_of(contract, route.method, route.pattern);
    auto const name = route.method + " " + route.pattern;
    EXPECT_EQ(operation.contains("requestBody"), route.body_max > 0) << name;
    EXPECT_EQ(parameters_of(contract, operation, "path"), captures_of(route.pattern)) << name;
    auto const changes_nothing =
        route.pattern == "/api/v1/party-scans" || route.pattern.ends_with("quotes") ||
        route.pattern.ends_with("-proposals") || route.pattern.ends_with("-checks") ||
        route.pattern.ends_with("-searches") ||
        route.pattern == "/api/v1/admin/unreachable-bookings" ||
        route.pattern == "/api/v1/admin/preview-links" ||
        route.pattern.ends_with("/voucher-balances") || route.pattern.ends_with("/parties");
    // Asked twice these are refused, or change nothing.
    auto const once_only =
        (route.pattern.starts_with("/api/v1/admin/departures") &&
         !route.pattern.ends_with("/messages")) ||
        route.pattern == "/api/v1/admin/driver/departures/{id}/delay" ||
        route.pattern.starts_with("/api/v1/admin/catalog") ||
        route.pattern.starts_with("/api/v1/admin/imports") ||
        route.pattern.ends_with("/months/{month}/closing") ||
        route.pattern.ends_with("/payments/{payment}/reversal") ||
        route.pattern == "/api/v1/admin/billing-invoices" ||
        route.pattern.starts_with("/api/v1/admin/jobs") ||
        route.pattern.starts_with("/api/v1/admin/backups") ||
        route.pattern.starts_with("/api/v1/admin/connections") ||
        route.pattern.starts_with("/api/v1/admin/promo-codes") ||
        route.pattern == "/api/v1/admin/voucher-voids" ||
        route.pattern == "/api/v1/admin/vouchers/{id}/void" ||
        route.pattern.starts_with("/api/v1/setup") ||
        route.pattern.starts_with("/api/v1/admin/watched") ||
        route.pattern.starts_with("/api/v1/admin/approvals") ||
        route.pattern == "/api/v1/challenges" || route.pattern == "/api/v1/devices" ||
        route.pattern.starts_with("/api/v1/admin/letters") ||
        route.pattern == "/api/v1/me/erasure" || route.pattern.starts_with("/api/v1/admin/sales") ||
        route.pattern.ends_with("/entries") || route.pattern.starts_with("/api/v1/admin/payouts") ||
        route.pattern == "/api/v1/admin/clock/confirm" ||
        route.pattern == "/api/v1/admin/take-over" || route.pattern.ends_with("/wechat-sheet") ||
        route.pattern.starts_with("/api/v1/payment-notices");
    // Only money needs a key here: tasks have their own, and what else is asked twice is as it was.
    auto const of_agencies =
        (route.pattern.contains("/agency/") && !route.pattern.ends_with("/funds") &&
         !route.pattern.ends_with("/top-ups")) ||
        route.pattern.starts_with("/api/v1/tasks/{id}/") || route.pattern.contains("/host/") ||
        route.pattern.starts_with("/api/v1/agent/") || !route.pattern.starts_with("/api/v1/");
    // Asked twice these answer the same, are refused, or write another letter.
    auto const signs_in =
        route.pattern.find("/sessions") != std::string::npos ||
        route.pattern.starts_with("/api/v1/me/") ||
        route.pattern.starts_with("/api/v1/password-") ||
        route.pattern.starts_with("/api/v1/email-") ||
        route.pattern.starts_with("/api/v1/device-") ||
        route.pattern.starts_with("/api/v1/guest-") || route.pattern.contains("/invitations") ||
        route.pattern.starts_with("/api/v1/provider-sign-ins") ||
        route.pattern == "/api/v1/sms-codes" || route.pattern == "/api/v1/phone-sign-ins" ||
        route.pattern == "/api/v1/tokens";
    auto const keyed =
        route.method == "POST" && !signs_in && !changes_nothing && !once_only && !of_agencies;
    EXPECT_EQ(parameters_of(contract, operation, "header").contains("Idempotency-Key"), keyed)
        << name;
  }
}

TEST(contract, has_no_loose_ends) {
  auto const contract = load_contract();
  expect_references_resolve(contract, contract);
  auto ids = std::set<std::string>{};
  for (auto const& [path, methods] : contract.at("paths").as_object()) {
    for (auto const& [method, operation] : methods.as_object()) {
      EXPECT_TRUE(ids.emplace(operation.at("operationId").as_string()).second) << path;
    }
  }
}

TEST(contract, lists_every_refusal) {
  auto const contract = load_contract();
  auto listed = std::set<std::string>{};
  for (auto const& code : contract.at("components")
                              .at("schemas")
                              .at("Problem")
                              .at("properties")
                              .at("code")
                              .at("enum")
                              .as_array()) {
    listed.emplace(code.as_string());
  }
  auto known = std::set<std::string>{};
  for (auto const code : all_refusals()) {
    known.emplace(row_of(code).wire_code);
  }
  EXPECT_EQ(listed, known);
}

TEST(contract, is_served_as_it_is_written) {
  auto world = shop{};
  auto const served = world.connect().get("/openapi.json");
  EXPECT_EQ(served.status, 200);
  EXPECT_EQ(served.body, contract_text());
}

// Asks and checks the answer against the schema that the contract promises for it.
class promised : public testing::Test {
 protected:
  http_response expect(std::string const& method,
                       std::string const& pattern,
                       std::string const& target,
                       std::string const& body,
                       int status) {
    auto client = world.connect();
    auto headers = as(token, "key-" + std::to_string(++asked));
    auto response = body.empty() ? client.request(method, target, "", headers)
                                 : client.post(target, body, headers);
    EXPECT_EQ(response.status, status) << target << response.body;
    auto const& promise = resolved(contract, operation_of(contract, method, pattern)
                                                 .at("responses")
                                                 .at(std::to_string(status))
                                                 .as_object());
    auto const& [type, media] = *promise.at("content").as_object().begin();
    EXPECT_EQ(response.header("content-type"), std::string{type});
    EXPECT_EQ(difference(contract, media.at("schema").as_object(), parsed(response)), "")
        << target << "\n"
        << response.body;
    return response;
  }

  json::object contract = load_contract();
  shop world;
  std::string token = world.sign_up("wei");
  int asked = 0;
};

TEST_F(promised, searches_keep_their_shape) {
  auto const d = "/api/v1/departures/";
  expect("GET", "/api/v1/settings", "/api/v1/settings", "", 200);
  expect("GET", "/api/v1/stations", "/api/v1/stations?q=a", "", 200);
  expect("GET", "/api/v1/journeys", "/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23", "", 200);
  expect("GET", "/api/v1/journeys", "/api/v1/journeys?from=Bton&to=Dton&date=2026-11-23", "", 200);
  expect("GET", "/api/v1/journeys", "/api/v1/journeys?from=Aton&to=Cton&date=2026-11-20", "", 422);
  for (auto const* more : {"&changes=1", "&changes=0&sort=price", "&only_available=true"}) {
    expect("GET", "/api/v1/journeys",
           std::string{"/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23"} + more, "", 200);
  }
  expect("GET", "/api/v1/journeys", "/api/v1/journeys?from=Aton&to=Dton&date=2026-11-23&changes=2",
         "", 200);
  expect("GET", "/api/v1/lowest-fares",
         "/api/v1/lowest-fares?from=Aton&to=Cton&date=2026-11-23&days=42", "", 200);
  expect("GET", "/api/v1/departures/{id}", d + departure(), "", 200);
  expect("GET", "/api/v1/departures/{id}", d + std::string{"77-20261123"}, "", 404);
  expect("GET", "/api/v1/departures/{id}/seats", d + departure() + "/seats?class=second", "", 200);
}

TEST_F(promised, orders_keep_their_shape) {
  auto const o = std::string{"/api/v1/orders"};
  auto const held =
      expect("POST", o, o, order_body(departure(), "Aton", "Cton", kWei + "," + kMaria), 201);
  auto const mine = o + "/" + text_at(held, "/order_id");
  expect("GET", o + "/{id}", mine, "", 200);
  expect("POST", o + "/{id}/payments", mine + "/payments", R"({"method":"sandbox"})", 200);
  auto const leg = R"("departure_id":")" + departure(1) + R"(","from":"Aton","to":"Cton")";
  auto const other = "{" + leg + R"(,"class":"second"})";
  expect("POST", o + "/{id}/refund-quotes", mine + "/refund-quotes", "{}", 200);
  expect("POST", o + "/{id}/change-quotes", mine + "/change-quotes", other, 200);
  expect("POST", o + "/{id}/change-quotes", mine + "/change-quotes", "{" + leg + "}", 422);
  expect("POST", o + "/{id}/refunds", mine + "/refunds", R"({"quote":"x"})", 422);
  auto const last =
      R"({"ticket_ids":[")" + text_at(held, "/tickets/1/ticket_id") + R"("],)" + other.substr(1);
  auto const changed = expect("POST", o + "/{id}/changes", mine + "/changes", last, 201);
  expect("GET", o + "/{id}", o + "/" + text_at(changed, "/order_id"), "", 200);
  expect("GET", o + "/{id}", mine, "", 200);
  expect("POST", o + "/{id}/refunds", mine + "/refunds", "{}", 200);
  expect("POST", o + "/{id}/refunds", mine + "/refunds", "{}", 409);
  auto const second = expect("POST", o, o, order_body(departure()), 201);
  expect("POST", o + "/{id}/cancel", o + "/" + text_at(second, "/order_id") + "/cancel", "{}", 200);
  expect("GET", o, o + "?limit=1", "", 200);
  expect("POST", o, o, "{", 400);
  expect("POST", o, o, order_body("77-20261123"), 404);
}

TEST_F(promised, accounts_keep_their_shape) {
  expect("POST", "/api/v1/accounts", "/api/v1/accounts",
         R"({"username":"maria","password":"correct horse","email":"m@example.com"})", 201);
  expect("POST", "/api/v1/sessions", "/api/v1/sessions",
         R"({"username":"maria","password":"correct horse"})", 201);
  expect("POST", "/api/v1/sessions", "/api/v1/sessions",
         R"({"username":"maria","password":"wrong horse"})", 401);
  auto const opened =
      expect("POST", "/api/v1/sessions", "/api/v1/sessions",
             R"({"username":"maria","password":"correct horse","renewable":true})", 201);
  auto const refresh = R"({"refresh_token":")" + text_at(opened, "/refresh_token") + R"("})";
  expect("POST", "/api/v1/sessions/refresh", "/api/v1/sessions/refresh", refresh, 201);
  expect("POST", "/api/v1/sessions/refresh", "/api/v1/sessions/refresh",
         R"({"refresh_token":"nothing"})", 401);
  expect("GET", "/api/v1/sessions", "/api/v1/sessions", "", 200);
}

}  // namespace
}  // namespace chepiao::test::openapi_tests
