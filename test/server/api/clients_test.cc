#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// Programs that sign in with client credentials.

namespace chepiao::test::clients_tests {
namespace {

struct agency {
  shop world{};
  std::string chief = world.hire("chief");

  http_response ask(std::string const& method,
                    std::string const& path,
                    std::string const& body,
                    std::string const& token) {
    auto headers = as(token, "key-" + std::to_string(++asked));
    if (!body.empty()) {
      headers.emplace_back("Content-Type", "application/json");
    }
    return world.connect().request(method, "/api/v1" + path, body, headers);
  }
  std::string secret_of(std::string const& name) {
    auto const made = ask("PUT", "/admin/clients/" + name, R"({"title":"售票机"})", chief);
    EXPECT_EQ(made.status, 200) << made.body;
    return text_at(made, "/client_secret");
  }
  http_response show(std::string const& form, header_list headers = {}) {
    headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    return world.connect().request("POST", "/api/v1/tokens", form, headers);
  }
  http_response show(std::string const& name, std::string const& secret) {
    return show("grant_type=client_credentials&client_id=" + name + "&client_secret=" + secret,
                header_list{});
  }
  void give(std::string const& name, std::string const& role) {
    auto const given = ask("PUT", "/admin/grants",
                           R"({"username":")" + name + R"(","role":")" + role + "\"}", chief);
    EXPECT_EQ(given.status, 200) << given.body;
  }
  int asked = 0;
};

TEST(api_client, may_do_only_what_it_has_a_role_for) {
  auto a = agency{};
  auto const answer = a.show("kiosk", a.secret_of("kiosk"));
  ASSERT_EQ(answer.status, 200) << answer.body;
  EXPECT_EQ(text_at(answer, "/token_type"), "Bearer");
  EXPECT_EQ(text_at(answer, "/expires_in"), "900");
  EXPECT_EQ(answer.header("cache-control"), "no-store");
  auto const token = text_at(answer, "/access_token");
  EXPECT_EQ(a.ask("POST", "/orders", order_body(departure()), token).status, 403);
  a.give("kiosk", "customer");
  auto const held = a.ask("POST", "/orders", order_body(departure()), token);
  EXPECT_EQ(held.status, 201) << held.body;
  EXPECT_EQ(a.ask("GET", "/orders/" + text_at(held, "/order_id"), "", a.chief).status, 404);
  EXPECT_EQ(a.ask("GET", "/admin/jobs", "", token).status, 403);
  a.give("kiosk", "technician");
  EXPECT_EQ(a.ask("GET", "/admin/jobs", "", token).status, 200);
}

TEST(api_client, can_name_itself_in_a_header) {
  auto a = agency{};
  auto const secret = a.secret_of("kiosk");
  // A secret has 43 characters: with "kiosk:" that is 48 and one, and two "=" at the end.
  auto const pair = "kiosk:" + secret;
  auto bits = std::string{};
  constexpr auto kDigits =
      std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"};
  for (auto i = std::size_t{0}; i < pair.size(); i += 3) {
    auto group = 0U;
    for (auto k = std::size_t{0}; k < 3; ++k) {
      group = group << 8U | (i + k < pair.size() ? static_cast<unsigned char>(pair[i + k]) : 0U);
    }
    for (auto k = std::size_t{0}; k < 4; ++k) {
      bits += i + k > pair.size() ? '=' : kDigits[group >> (18 - 6 * k) & 63U];
    }
  }
  auto const headers = [](std::string const& value) {
    return header_list{{"Authorization", value}};
  };
  auto const form = std::string{"grant_type=client_credentials"};
  EXPECT_EQ(a.show(form, headers("Basic " + bits)).status, 200);
  EXPECT_EQ(text_at(a.show(form, headers("Basic ????")), "/code"), "wrong_credentials");
  EXPECT_EQ(text_at(a.show(form, headers("Bearer " + a.chief)), "/code"), "wrong_credentials");
}

TEST(api_client, is_refused_in_the_same_way_whatever_is_wrong) {
  auto a = agency{};
  auto const secret = a.secret_of("kiosk");
  auto const wrong = a.show("kiosk", std::string(43, 'A'));
  EXPECT_EQ(wrong.status, 401);
  EXPECT_EQ(a.show("nobody", secret).body, wrong.body);
  EXPECT_EQ(a.show("chief", secret).body, wrong.body) << "a person";
  EXPECT_EQ(a.show("kiosk", "").body, wrong.body);
  auto const field = [&](std::string const& form) { return text_at(a.show(form), "/field"); };
  EXPECT_EQ(field("grant_type=password&client_id=kiosk&client_secret=" + secret), "grant_type");
  EXPECT_EQ(field("client_id=kiosk&client_secret=" + secret), "grant_type");
  EXPECT_EQ(field("grant_type=client_credentials&client_id=a&client_id=kiosk&client_secret=x"),
            "client_id");
  auto const json = a.ask("POST", "/tokens", R"({"grant_type":"client_credentials"})", a.chief);
  EXPECT_EQ(json.status, 415);
}

TEST(api_client, has_tokens_that_end) {
  auto a = agency{};
  auto const secret = a.secret_of("kiosk");
  a.give("kiosk", "customer");
  auto const token = text_at(a.show("kiosk", secret), "/access_token");
  auto const status = [&](std::string const& with) {
    return a.ask("GET", "/orders", "", with).status;
  };
  EXPECT_EQ(status(token), 200);
  for (auto i = std::size_t{0}; i < token.size(); ++i) {
    auto changed = token;
    changed[i] = changed[i] == '0' ? '1' : '0';
    EXPECT_EQ(status(changed), 401) << i;
  }
  EXPECT_EQ(a.ask("DELETE", "/sessions", "", token).status, 403) << "it would go on";
  auto const fresh = a.secret_of("kiosk");
  EXPECT_EQ(status(token), 401) << "of a secret that was replaced";
  EXPECT_EQ(a.show("kiosk", secret).status, 401);
  auto const next = text_at(a.show("kiosk", fresh), "/access_token");
  a.world.restart();
  EXPECT_EQ(status(next), 200) << "after a restart";
  a.world.advance(std::chrono::minutes{15});
  EXPECT_EQ(status(next), 401) << "after a quarter of an hour";
}

TEST(api_client, is_gone_at_once_when_it_is_removed) {
  auto a = agency{};
  auto const secret = a.secret_of("kiosk");
  a.give("kiosk", "technician");
  auto const token = text_at(a.show("kiosk", secret), "/access_token");
  EXPECT_EQ(a.ask("DELETE", "/admin/clients/kiosk", "", a.chief).status, 204);
  EXPECT_EQ(a.ask("GET", "/admin/jobs", "", token).status, 401);
  EXPECT_EQ(a.show("kiosk", secret).status, 401);
  EXPECT_FALSE(a.ask("GET", "/admin/grants", "", a.chief).body.contains("kiosk"));
  auto const again = a.ask("PUT", "/admin/clients/kiosk", R"({"title":"Another"})", a.chief);
  EXPECT_EQ(text_at(again, "/code"), "username_taken") << "its orders are not the next one's";
}

// Whoever has its secret can do what it may do.
TEST(api_client, is_managed_by_those_who_may_do_as_much) {
  auto a = agency{};
  a.secret_of("robot");
  a.give("robot", "administrator");
  a.ask("PUT", "/admin/roles/keeper",
        R"({"title":"Keeps clients","permissions":["putClient","deleteClient"]})", a.chief);
  a.world.sign_up("wei");
  a.give("wei", "keeper");
  auto const wei = a.world.sign_in("wei");
  auto const title = std::string{R"({"title":"Mine"})"};
  EXPECT_EQ(a.ask("PUT", "/admin/clients/printer", title, wei).status, 200);
  EXPECT_EQ(a.ask("PUT", "/admin/clients/robot", title, wei).status, 403);
  EXPECT_EQ(a.ask("DELETE", "/admin/clients/robot", "", wei).status, 403);
  EXPECT_EQ(text_at(a.ask("PUT", "/admin/clients/chief", title, wei), "/code"), "username_taken");
}

TEST(api_client, leaves_no_secret_in_the_logbook) {
  auto a = agency{};
  auto const secret = a.secret_of("kiosk");
  auto const book = a.ask("GET", "/admin/logbook", "", a.chief);
  EXPECT_FALSE(book.body.contains(secret));
  EXPECT_TRUE(text_at(book, "/entries/0/outcome").contains("售票机")) << book.body;
}

TEST(api_client, keeps_its_shape) {
  auto a = agency{};
  auto const contract = load_contract();
  auto const expect = [&](std::string const& method, std::string const& path,
                          http_response const& got) {
    auto const& promise = operation_of(contract, method, path).at("responses").at("200");
    auto const& schema = promise.at("content").at("application/json").at("schema").as_object();
    EXPECT_EQ(difference(contract, schema, parsed(got)), "") << got.body;
  };
  auto const made = a.ask("PUT", "/admin/clients/kiosk", R"({"title":"A machine"})", a.chief);
  expect("PUT", "/api/v1/admin/clients/{name}", made);
  expect("GET", "/api/v1/admin/clients", a.ask("GET", "/admin/clients", "", a.chief));
  expect("POST", "/api/v1/tokens", a.show("kiosk", text_at(made, "/client_secret")));
}

}  // namespace
}  // namespace chepiao::test::clients_tests
