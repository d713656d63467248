#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "test/server/api/agency_permissions.h"
#include "test/server/api/contract.h"
#include "test/server/api/permissions.h"
#include "test/server/api/shop.h"

namespace chepiao::test::authz_tests {
namespace {

void replace(std::string& text, std::string_view what, std::string_view with) {
  if (auto const at = text.find(what); at != std::string::npos) {
    text.replace(at, what.size(), with);
  }
}

class authz : public testing::TestWithParam<row> {
 protected:
  std::string order() {
    auto client = world.connect();
    auto const held = client.post("/api/v1/orders", order_body(departure()), as(owner, "held"));
    auto id = text_at(held, "/order_id");
    if (GetParam().order_is == "TICKETED") {
      client.post("/api/v1/orders/" + id + "/payments", R"({"method":"sandbox"})",
                  as(owner, "paid"));
    }
    return id;
  }
  std::string role() {
    auto headers = as(world.hire("boss"));
    headers.emplace_back("Content-Type", "application/json");
    auto const made = world.connect().request("PUT", "/api/v1/admin/roles/watch",
                                              R"({"title":"Watch","permissions":[]})", headers);
    EXPECT_EQ(made.status, 200) << made.body;
    return "watch";
  }
  std::string target() {
    auto path = without_draft_captures(std::string{GetParam().pattern});
    if (path.find("/departures/") != std::string::npos) {
      replace(path, "{id}", departure());
      path += "?class=second";
    }
    if (path == "/api/v1/journeys" || path == "/api/v1/lowest-fares") {
      path += "?from=Aton&to=Cton&date=2026-11-23";
    }
    if (path.find("/letters/") != std::string::npos) {
      replace(path, "{id}", world.lose_letter());
    }
    if (path.find("/sessions/") != std::string::npos) {
      auto client = world.connect();
      replace(path, "{id}", session_named(client, world.sign_in("owner")));
    }
    replace(path, "{n}", "1");
    replace(path, "/connections/{name}", "/connections/sandbox");
    if (path.contains("/clients/")) {
      world.connect_client("kiosk");
      replace(path, "{name}", "kiosk");
    }
    replace(path, "{name}", path.find("/roles/") == std::string::npos ? "count" : role());
    if (path.find("/grants/") != std::string::npos || path.find("/watched/") != std::string::npos) {
      replace(path, "{id}", "4711");
    }
    if (path.find("/sales/{id}") != std::string::npos) {
      replace(path, "{id}", world.announce_sale());
    }
    if (path.find("{id}") != std::string::npos) {
      auto const id = order();
      replace(path, "{id}", id);
      replace(body, "{id}", id);
    }
    if (body.contains("{voucher}")) {
      replace(body, "{voucher}", goodwill_code(world));
    }
    if (path.contains("{reference}")) {
      auto const id = order();
      replace(path, "{reference}", id);
      replace(path, "{journey_id}", id + "-1");
      if (body.contains("{id}")) replace(body, "{id}", id);
    }
    return path;
  }
  http_response ask(std::string const& path, header_list headers) {
    auto const& r = GetParam();
    auto client = world.connect();
    headers.emplace_back("Idempotency-Key", "asked");
    if (!r.body.empty()) {
      headers.emplace_back("Content-Type", content_type_of(r));
    }
    return client.request(std::string{r.method}, path, body, headers);
  }

  shop world;
  std::string body{GetParam().body};
  std::string owner = world.sign_up("owner");
  std::string other = world.sign_up("other");
};

TEST_P(authz, holds) {
  auto const& r = GetParam();
  auto const path = target();
  auto const anonymous = ask(path, {});
  auto const forged = ask(path, as(std::string(43, 'A')));
  if (r.who == access::everybody) {
    EXPECT_EQ(anonymous.status, r.owner_gets) << anonymous.body;
    return;
  }
  for (auto const& refused :
       {anonymous, forged, ask(path, {{"Authorization", "Basic " + owner}})}) {
    EXPECT_EQ(refused.status, 401) << refused.body;
    EXPECT_EQ(text_at(refused, "/code"), "unauthenticated");
    EXPECT_EQ(refused.header("www-authenticate"), "Bearer");
  }
  auto const stranger = ask(path, as(other));
  EXPECT_EQ(stranger.status, r.who == access::owner ? 404
                             : is_for_staff(r.who)  ? 403
                                                    : r.owner_gets)
      << stranger.body;
  if (is_for_staff(r.who)) {
    EXPECT_EQ(text_at(ask(path, as(owner)), "/code"), "not_allowed");
  }
  auto const mine = ask(path, as(is_for_staff(r.who) ? world.hire("staff") : owner));
  EXPECT_EQ(mine.status, r.owner_gets) << mine.body;
  auto const late = world.sign_up("late");
  world.advance(std::chrono::hours{13});
  EXPECT_EQ(ask(path, as(late)).status, 401) << "the session is over";
}

std::string name_of(testing::TestParamInfo<row> const& info) {
  auto name = std::string{info.param.method} + std::string{info.param.pattern};
  std::ranges::replace_if(
      name, [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; }, '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(every_route, authz, testing::ValuesIn(kRows), name_of);

TEST(authz_table, has_a_row_for_every_route) {
  auto world = shop{};
  world.open_agencies();
  for (auto const& route : world.routes()) {
    auto const is_it = [&](row const& r) {
      return r.method == route.method && r.pattern == route.pattern;
    };
    EXPECT_EQ(std::ranges::count_if(kRows, is_it) + std::ranges::count_if(kAgencyRows, is_it), 1)
        << route.method << " " << route.pattern;
  }
  EXPECT_EQ(world.routes().size(), kRows.size() + kAgencyRows.size());
}

TEST(authz_table, says_what_the_contract_says) {
  auto const contract = load_contract();
  for (auto const& r : kRows) {
    auto const& operation = operation_of(contract, r.method, r.pattern);
    EXPECT_EQ(operation.at("security").as_array().empty(), r.who == access::everybody)
        << r.method << " " << r.pattern;
  }
}

}  // namespace
}  // namespace chepiao::test::authz_tests
