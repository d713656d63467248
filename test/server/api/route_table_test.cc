#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "server/common/caller.h"
#include "server/middleware/route.h"
#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

namespace chepiao::test::route_table_tests {
namespace {

TEST(route_table, asks_for_the_permission_that_the_contract_names) {
  auto const contract = load_contract();
  for (auto const& row : api::contract::operations()) {
    auto method = std::string{row.method};
    std::ranges::transform(method, method.begin(),
                           [](char c) { return static_cast<char>(c | 0x20); });
    auto const& operation = contract.at("paths").at(row.pattern).at(method);
    auto const& schemes = operation.at("security").as_array();
    auto const is_public = schemes.empty() || !schemes.at(0).as_object().contains("bearer");
    EXPECT_EQ(row.is_protected() ? row.id : "",
              is_public ? "" : std::string{operation.at("operationId").as_string()})
        << row.method << ' ' << row.pattern;
  }
}

TEST(route_table, audits_every_change_by_staff) {
  for (auto const& row : api::contract::operations()) {
    if (row.method != "GET" && row.pattern.starts_with("/api/v1/admin/")) {
      EXPECT_NE(row.audit, api::audit_mode::none) << row.method << ' ' << row.pattern;
    }
  }
}

TEST(route_table, audits_what_the_console_reads) {
  constexpr auto kParts = std::to_array<std::string_view>(
      {"/dashboard", "/failed-payments", "/orders", "/customer", "/counter/", "/shifts",
       "/cash-reconciliation", "/report", "/catalog/settings", "/price-test", "/fares", "/diagram",
       "/station-matches", "/feed", "/chart", "/departures/{id}/impact", "/passengers", "/manifest",
       "/bookings"});
  for (auto const& row : api::contract::operations()) {
    auto const is_listed =
        std::ranges::any_of(kParts, [&](auto part) { return row.pattern.contains(part); });
    if (row.pattern.starts_with("/api/v1/admin/") &&
        (is_listed || row.pattern.ends_with("/departures"))) {
      EXPECT_NE(row.audit, api::audit_mode::none) << row.method << ' ' << row.pattern;
    }
  }
}

TEST(route_table, keeps_names_and_secrets_out_of_the_audit_log) {
  for (auto const& row : api::contract::operations()) {
    if (row.pattern.contains("/orders/") || row.pattern.contains("/clients/") ||
        row.pattern.contains("/bookings/") || row.pattern.contains("/voucher") ||
        row.pattern.ends_with("/card-orders")) {
      EXPECT_NE(row.audit, api::audit_mode::with_response) << row.pattern;
    }
  }
}

TEST(route_table, keeps_api_clients_away_from_personal_routes) {
  for (auto const& row : api::contract::operations()) {
    auto const is_personal = row.pattern.starts_with("/api/v1/me") ||
                             row.pattern.starts_with("/api/v1/sessions") ||
                             row.pattern.starts_with("/api/v1/device-sign-ins");
    if (is_personal && row.is_protected()) {
      EXPECT_EQ(row.access, api::contract::access_rule::person) << row.method << ' ' << row.pattern;
    }
  }
}

TEST(principal, is_looked_up_again_only_for_an_unresolved_request) {
  auto world = shop{};
  auto const token = world.sign_up("lina");
  auto const& accounts = world.backend().accounts.service;
  auto unresolved = http::request{};
  unresolved.headers = {{"authorization", "Bearer " + token}};
  auto resolved = unresolved;
  resolved.caller = api::authenticate(accounts, resolved);
  auto const lina = api::account_of(accounts, unresolved);
  ASSERT_TRUE(lina);

  ASSERT_EQ(world.connect().request("DELETE", "/api/v1/sessions", "", as(token)).status, 204);

  EXPECT_EQ(api::account_of(accounts, resolved).value(), *lina);
  auto const signed_out = api::account_of(accounts, unresolved);
  ASSERT_FALSE(signed_out);
  EXPECT_EQ(signed_out.error().code, refusal_code::unauthenticated);
}

}  // namespace
}  // namespace chepiao::test::route_table_tests
