#include <string>

#include <gtest/gtest.h>

#include "identity/accounts/totp.h"
#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// What somebody does about the own account, over HTTP; each answer as the contract promises it.

namespace chepiao::test::own_account_tests {
namespace {

class own_account : public testing::Test {
 protected:
  http_response ask(std::string const& method,
                    std::string const& pattern,
                    std::string const& body,
                    int status,
                    header_list headers = {},
                    std::string const& id = {}) {
    auto target = pattern;
    if (auto const at = target.find("{id}"); at != std::string::npos) {
      target.replace(at, 4, id);
    }
    headers.emplace_back("Content-Type", "application/json");
    headers.emplace_back("User-Agent", "a browser");
    auto answer = world.connect().request(method, target, body, headers);
    EXPECT_EQ(answer.status, status) << method << " " << target << " " << answer.body;
    auto const& promise = resolved(contract, operation_of(contract, method, pattern)
                                                 .at("responses")
                                                 .at(std::to_string(answer.status))
                                                 .as_object());
    if (auto const* content = promise.if_contains("content")) {
      auto const& [type, media] = *content->as_object().begin();
      EXPECT_EQ(answer.header("content-type"), std::string{type}) << target;
      EXPECT_EQ(difference(contract, media.at("schema").as_object(), parsed(answer)), "") << target;
    }
    return answer;
  }
  std::string sign_in(std::string const& password, int status = 201, std::string const& more = {}) {
    auto const answer =
        ask("POST", "/api/v1/sessions",
            fmt::format(R"({{"username":"wei","password":"{}"{}}})", password, more), status);
    return text_at(answer, status == 201 ? "/token" : "/code");
  }

  boost::json::object contract = load_contract();
  shop world;
  std::string token = world.sign_up("wei");
};

TEST_F(own_account, shows_who_one_is) {
  auto const me = ask("GET", "/api/v1/me", "", 200, as(token));
  EXPECT_EQ(text_at(me, "/username"), "wei");
  EXPECT_EQ(text_at(me, "/email"), "wei@example.com");
  EXPECT_EQ(text_at(me, "/email_confirmed"), "false");
  EXPECT_EQ(me.header("cache-control"), "no-store");
  auto const now = ask("PATCH", "/api/v1/me", R"({"language":"en"})", 200, as(token));
  EXPECT_EQ(text_at(now, "/language"), "en");
  ask("PATCH", "/api/v1/me", R"({"language":"it"})", 422, as(token));
  ask("PATCH", "/api/v1/me", R"({"username":"root"})", 422, as(token));
}

TEST_F(own_account, changes_its_password) {
  auto const other = world.sign_in("wei");
  auto const body = R"({"old_password":"correct horse","password":"a new horse"})";
  ask("POST", "/api/v1/me/password", R"({"old_password":"wrong","password":"a new horse"})", 401,
      as(token));
  ask("POST", "/api/v1/me/password", body, 204, as(token));
  EXPECT_EQ(world.connect().get("/api/v1/orders", as(other)).status, 401);
  EXPECT_EQ(world.connect().get("/api/v1/orders", as(token)).status, 200);
  EXPECT_EQ(sign_in("correct horse", 401), "wrong_credentials");
  sign_in("a new horse");
}

TEST_F(own_account, is_got_back_by_letter) {
  auto const known = ask("POST", "/api/v1/password-recoveries", R"({"account":"wei"})", 202);
  auto const unknown = ask("POST", "/api/v1/password-recoveries", R"({"account":"nobody"})", 202);
  EXPECT_EQ(known.body.size(), unknown.body.size());
  EXPECT_EQ(text_at(known, "/expires_at"), text_at(unknown, "/expires_at"));
  world.sign_in("wei");  // letters of before are posted by now
  auto const letter = world.post.letters().back();
  ASSERT_EQ(letter.kind, outbound::letter_kind::recover_password);
  auto const reset = [&](http_response const& receipt, std::string_view code) {
    return fmt::format(R"({{"receipt":"{}","code":"{}","password":"a new horse"}})",
                       text_at(receipt, "/receipt"), code);
  };
  auto const code = letter.facts.at("code");
  ask("POST", "/api/v1/password-resets", reset(unknown, code), 422);
  ask("POST", "/api/v1/password-resets", reset(known, code), 204);
  EXPECT_EQ(world.connect().get("/api/v1/orders", as(token)).status, 401);
  sign_in("a new horse");
}

TEST_F(own_account, confirms_its_address) {
  ask("POST", "/api/v1/me/email", R"({"email":"new@example.net"})", 422, as(token));
  ask("POST", "/api/v1/me/email", R"({"email":"new@example.net","password":"wrong"})", 401,
      as(token));
  auto const receipt =
      ask("POST", "/api/v1/me/email", R"({"email":"new@example.net","password":"correct horse"})",
          202, as(token));
  world.sign_in("wei");
  auto const letter = world.post.letters().back();
  EXPECT_EQ(letter.to, "new@example.net");
  ask("POST", "/api/v1/email-confirmations", R"({"token":"wrong"})", 422);
  ask("POST", "/api/v1/email-confirmations", fmt::format(R"({{"token":"{}"}})", token_in(letter)),
      204);
  EXPECT_EQ(text_at(ask("GET", "/api/v1/me", "", 200, as(token)), "/email"), "new@example.net");
}

TEST_F(own_account, asks_for_a_second_factor) {
  auto const drawn = ask("GET", "/api/v1/me/second-factor/secret", "", 200, as(token));
  EXPECT_TRUE(text_at(drawn, "/qr_svg").starts_with("<"));
  auto const base32 = text_at(drawn, "/secret");
  auto const secret = read_totp_secret(base32).value();
  auto const shown = [&] { return totp_code(secret, totp_step(world.time.now())); };
  auto const enrolment = [&](std::string_view password) {
    return fmt::format(R"({{"password":"{}","secret":"{}","code":"{}"}})", password, base32,
                       shown());
  };
  ask("POST", "/api/v1/me/second-factor", enrolment("wrong"), 401, as(token));
  auto const codes =
      ask("POST", "/api/v1/me/second-factor", enrolment("correct horse"), 200, as(token));
  EXPECT_EQ(sign_in("correct horse", 401), "second_factor_required");
  EXPECT_EQ(sign_in("wrong horse", 401), "wrong_credentials");
  sign_in("correct horse", 201,
          fmt::format(R"(,"code":"{}")", text_at(codes, "/recovery_codes/0")));
  world.advance(seconds{30});
  ask("POST", "/api/v1/me/second-factor/remove",
      fmt::format(R"({{"password":"correct horse","code":"{}"}})", shown()), 204, as(token));
  sign_in("correct horse");
}

TEST_F(own_account, lists_and_ends_its_sessions) {
  auto const opened = ask("POST", "/api/v1/sessions",
                          R"({"username":"wei","password":"correct horse","renewable":true})", 201);
  auto const other = text_at(opened, "/token");
  auto client = world.connect();
  auto const id = session_named(client, other);
  auto const list = ask("GET", "/api/v1/sessions", "", 200, as(token));
  EXPECT_NE(list.body.find(id), std::string::npos);
  EXPECT_NE(list.body.find(R"("device":"a browser","address":"127.0.0.1")"), std::string::npos);
  ask("DELETE", "/api/v1/sessions/{id}", "", 204, as(token), id);
  EXPECT_EQ(client.get("/api/v1/orders", as(other)).status, 401);
  auto const refresh =
      fmt::format(R"({{"refresh_token":"{}"}})", text_at(opened, "/refresh_token"));
  ask("POST", "/api/v1/sessions/refresh", refresh, 401);
  ask("DELETE", "/api/v1/sessions/{id}", "", 404, as(token), id);
  auto const third = world.sign_in("wei");
  ask("DELETE", "/api/v1/sessions/others", "", 204, as(token));
  EXPECT_EQ(client.get("/api/v1/orders", as(third)).status, 401);
  EXPECT_EQ(client.get("/api/v1/orders", as(token)).status, 200);
}

TEST_F(own_account, signs_another_device_in) {
  auto const asked = ask("POST", "/api/v1/device-sign-ins", "", 201);
  auto const id = text_at(asked, "/sign_in_id");
  auto const secret = fmt::format(R"({{"secret":"{}"}})", text_at(asked, "/secret"));
  EXPECT_TRUE(text_at(asked, "/link").ends_with("/confirm-sign-in#" + id));
  auto const session = std::string{"/api/v1/device-sign-ins/{id}/session"};
  ask("POST", session, secret, 202, {}, id);
  auto device = world.connect();
  device.send("GET /api/v1/device-sign-ins/" + id + "/events HTTP/1.1\r\nHost: localhost\r\n\r\n");
  EXPECT_EQ(device.receive_head().status, 200);

  auto const seen = ask("GET", "/api/v1/device-sign-ins/{id}", "", 200, as(token), id);
  EXPECT_EQ(text_at(seen, "/device"), "a browser");
  EXPECT_EQ(text_at(seen, "/same_address"), "true");
  ask("POST", "/api/v1/device-sign-ins/{id}/answer",
      fmt::format(R"({{"accept":true,"number":{}}})", text_at(asked, "/number")), 204, as(token),
      id);
  EXPECT_EQ(device.read_event().event, "answered");
  ask("POST", session, R"({"secret":"another"})", 404, {}, id);
  auto const opened = ask("POST", session, secret, 201, {}, id);
  EXPECT_EQ(world.connect().get("/api/v1/orders", as(text_at(opened, "/token"))).status, 200);
  ask("POST", session, secret, 404, {}, id);
}

}  // namespace
}  // namespace chepiao::test::own_account_tests
