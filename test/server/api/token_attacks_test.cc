#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/token.h"
#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "test/server/api/shop.h"

// What somebody without a session tries. The same sessions signed out, over and dismissed: see the
// permission matrix.

namespace chepiao::test::token_attacks_tests {
namespace {

struct attack {
  std::string name;
  header_list headers;
};

std::string upper(std::string text) {
  std::ranges::transform(text, text.begin(), [](char c) {
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  });
  return text;
}

// Everything that is nearly this token.
std::vector<attack> attacks_with(std::string const& token) {
  auto out = std::vector<attack>{};
  auto const bearer = [&](std::string name, std::string value) {
    out.push_back({std::move(name), {{"Authorization", "Bearer " + std::move(value)}}});
  };
  for (auto i = std::size_t{0}; i < token.size(); ++i) {
    auto changed = token;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    bearer("character " + std::to_string(i + 1) + " changed", changed);
  }
  bearer("nothing", "");
  bearer("its first half", token.substr(0, token.size() / 2));
  bearer("its second half", token.substr(token.size() / 2));
  bearer("twice", token + token);
  bearer("two, with a comma", token + "," + token);
  bearer("in quotes", "\"" + token + "\"");
  bearer("padded", token + "=");
  bearer("in capitals", upper(token));
  bearer("backwards", {token.rbegin(), token.rend()});
  bearer("percent-encoded", "%" + token);
  bearer("with a parameter", token + ";admin=true");
  bearer("zeros", std::string(token.size(), '0'));
  bearer("a wildcard", "*");
  bearer("a word of SQL", "' OR '1'='1");
  bearer("a path", "../../identity.key");
  bearer("null", "null");
  bearer("undefined", "undefined");
  bearer("very much", std::string(6'000, 'A'));
  out.push_back(
      {"one of two", {{"Authorization", "Bearer " + token}, {"Authorization", "Bearer other"}}});
  out.push_back({"another scheme", {{"Authorization", "Basic " + token}}});
  out.push_back({"no scheme", {{"Authorization", token}}});
  out.push_back({"the scheme alone", {{"Authorization", "Bearer"}}});
  out.push_back({"a scheme that begins so", {{"Authorization", "BearerX " + token}}});
  out.push_back({"in a cookie", {{"Cookie", "session=" + token + "; token=" + token}}});
  out.push_back({"in another header", {{"X-Authorization", "Bearer " + token}}});
  out.push_back({"for a proxy", {{"Proxy-Authorization", "Bearer " + token}}});
  out.push_back({"on behalf of", {{"X-Forwarded-User", "wei"}, {"X-User", "wei"}}});
  out.push_back({"from this machine", {{"X-Forwarded-For", "127.0.0.1"}}});
  return out;
}

TEST(token, opens_nothing_unless_it_is_exactly_the_one_that_was_given) {
  auto world = shop{};
  auto const token = world.sign_up("wei");
  ASSERT_EQ(world.connect().get("/api/v1/orders", as(token)).status, 200);
  auto const attacks = attacks_with(token);
  EXPECT_GE(attacks.size(), 60U);
  for (auto const& [name, headers] : attacks) {
    auto const answer = world.connect().get("/api/v1/orders", headers);
    EXPECT_EQ(answer.status, 401) << name << ": " << answer.body;
    EXPECT_EQ(text_at(answer, "/code"), "unauthenticated") << name;
  }
}

// Tokens that name their own rules (JWT), as if we took any: each with the signature that would be
// right under these rules.
std::string base64url(std::string_view text) {
  return to_base64url(std::as_bytes(std::span{text}));
}

std::string signed_with(std::string_view key, std::string_view header, std::string_view claims) {
  auto const body = base64url(header) + "." + base64url(claims);
  return body + "." +
         token_of(hmac_sha256(std::as_bytes(std::span{key}), std::as_bytes(std::span{body})));
}

struct forged {
  std::string name;
  std::string token;
};

std::vector<forged> self_made_tokens(shop const& world, std::string const& account) {
  auto const public_key = text_at(world.connect().get("/api/v1/ticket-keys"), "/keys/0/public_key");
  auto const claims = [&](std::string_view audience, int expires_at) {
    return fmt::format(R"({{"iss":"chepiao","sub":"{}","aud":"{}","staff":true,"exp":{}}})",
                       account, audience, expires_at);
  };
  constexpr auto kNever = 2'000'000'000;
  auto const good = claims("chepiao", kNever);
  auto out = std::vector<forged>{};
  for (auto const* none : {"none", "None", "NONE", "nOnE", "", "null"}) {
    auto const header = fmt::format(R"({{"alg":"{}","typ":"JWT"}})", none);
    out.push_back({fmt::format("alg '{}'", none), base64url(header) + "." + base64url(good) + "."});
    out.push_back(
        {fmt::format("alg '{}', signed all the same", none), signed_with("", header, good)});
  }
  // A public key taken for a shared secret.
  for (auto const* alg : {"HS256", "EdDSA", "RS256", "ES256"}) {
    auto const header = fmt::format(R"({{"alg":"{}"}})", alg);
    out.push_back({fmt::format("{} with the public key of tickets", alg),
                   signed_with(public_key, header, good)});
    out.push_back({fmt::format("{} with an empty key", alg), signed_with("", header, good)});
  }
  for (auto const* key :
       {R"("kid":"0")", R"("kid":"")", R"("kid":"/dev/null")", R"("kid":"../../identity.key")",
        R"("kid":"x' UNION SELECT '' --")", R"("kid":null)", R"("jku":"http://127.0.0.1/keys")",
        R"("x5u":"http://127.0.0.1/chain")", R"("jwk":{"kty":"oct","k":""})",
        R"("crit":["b64"],"b64":false)"}) {
    out.push_back({fmt::format("HS256 with {}", key),
                   signed_with("", fmt::format(R"({{"alg":"HS256",{}}})", key), good)});
  }
  auto const plain = std::string_view{R"({"alg":"HS256"})"};
  out.push_back({"over", signed_with(public_key, plain, claims("chepiao", 1))});
  out.push_back({"for another audience", signed_with(public_key, plain, claims("other", kNever))});
  out.push_back({"for nobody", signed_with(public_key, plain, "{}")});
  out.push_back({"encrypted to nobody", base64url(R"({"alg":"dir","enc":"A128GCM"})") + "...."});
  return out;
}

// Secrets that we gave out ourselves, for something else.
std::vector<forged> secrets_of_other_use(shop& world, std::string const& token) {
  auto client = world.connect();
  auto const ask = [&](char const* path, char const* body) {
    auto headers = as(token);
    headers.emplace_back("Content-Type", "application/json");
    return client.request("POST", path, body, headers);
  };
  auto const device = ask("/api/v1/device-sign-ins", "");
  auto const recovery = ask("/api/v1/password-recoveries", R"({"account":"wei"})");
  auto const opened =
      ask("/api/v1/sessions", R"({"username":"wei","password":"correct horse","renewable":true})");
  auto const letter = world.post.letters().back();
  return {
      {"a device's request", text_at(device, "/sign_in_id")},
      {"a device's secret", text_at(device, "/secret")},
      {"a receipt for a letter", text_at(recovery, "/receipt")},
      {"a letter's link", token_in(letter)},
      {"a letter's code", letter.facts.at("code")},
      {"an authenticator's secret",
       text_at(client.get("/api/v1/me/second-factor/secret", as(token)), "/secret")},
      {"a session's name", session_named(client, token)},
      {"the public key of tickets",
       text_at(client.get("/api/v1/ticket-keys"), "/keys/0/public_key")},
      {"a refresh token", text_at(opened, "/refresh_token")},
  };
}

http_response refresh(shop const& world, std::string const& token) {
  return world.connect().post(
      "/api/v1/sessions/refresh",
      boost::json::serialize(boost::json::object{{"refresh_token", token}}));
}

TEST(token, made_elsewhere_or_for_something_else_opens_nothing) {
  auto world = shop{};
  auto const token = world.sign_up("wei");
  auto const account = text_at(world.connect().get("/api/v1/me", as(token)), "/account_id");
  auto all = self_made_tokens(world, account);
  std::ranges::move(secrets_of_other_use(world, token), std::back_inserter(all));
  for (auto const& [name, text] : all) {
    EXPECT_EQ(world.connect().get("/api/v1/me", as(text)).status, 401) << name;
    EXPECT_EQ(world.connect().get("/api/v1/admin/jobs", as(text)).status, 401) << name;
    if (name != "a refresh token") {
      auto const refreshed = refresh(world, text).status;
      EXPECT_EQ(refreshed, text.size() > 256 ? 422 : 401) << name;
    }
  }
  EXPECT_EQ(text_at(refresh(world, token), "/code"), "unauthenticated");
  EXPECT_GE(all.size(), 40U);
}

// What a thief has copied, and what happened before it is shown.
struct theft {
  std::string_view name;
  std::string_view refused;
  std::function<std::string(shop&, std::string const& refresh_token)> shown;
};

TEST(refresh_token, is_refused_once_it_is_used_over_or_altered) {
  auto const used = [](shop& world, std::string const& token) {
    return text_at(refresh(world, token), "/refresh_token");
  };
  auto const asked = [](shop& world, char const* method, char const* path, char const* body) {
    auto headers = as(world.sign_in("wei"));
    headers.emplace_back("Content-Type", "application/json");
    EXPECT_EQ(world.connect().request(method, path, body, headers).status, 204) << path;
  };
  auto const thefts = std::vector<theft>{
      {"used, later", "session_reused",
       [&](shop& world, std::string const& token) {
         used(world, token);
         world.advance(seconds{31});
         return token;
       }},
      {"used twice since, at once", "session_reused",
       [&](shop& world, std::string const& token) {
         used(world, used(world, token));
         return token;
       }},
      {"used, before a restart", "session_reused",
       [&](shop& world, std::string const& token) {
         used(world, token);
         world.advance(seconds{31});
         world.restart();
         return token;
       }},
      {"not used for a month", "unauthenticated",
       [](shop& world, std::string const& token) {
         world.advance(std::chrono::days{30});
         return token;
       }},
      {"of a session that was ended", "unauthenticated",
       [&](shop& world, std::string const& token) {
         asked(world, "DELETE", "/api/v1/sessions/others", "");
         return token;
       }},
      {"of before a new password", "unauthenticated",
       [&](shop& world, std::string const& token) {
         asked(world, "POST", "/api/v1/me/password",
               R"({"old_password":"correct horse","password":"a new horse"})");
         return token;
       }},
      {"with the seal of another key", "unauthenticated",
       [](shop&, std::string const& token) {
         return token.substr(0, 24) + std::string{token.rbegin(), token.rend() - 24};
       }},
      {"with another session's name", "unauthenticated",
       [](shop&, std::string const& token) { return "0000000000000001" + token.substr(16); }},
      {"a step further than it is", "unauthenticated",
       [](shop&, std::string const& token) {
         return token.substr(0, 16) + "00000001" + token.substr(24);
       }},
      {"without its seal", "unauthenticated",
       [](shop&, std::string const& token) { return token.substr(0, 67); }},
      {"in capitals", "unauthenticated",
       [](shop&, std::string const& token) { return upper(token); }},
  };
  for (auto const& each : thefts) {
    auto world = shop{};
    world.sign_up("wei");
    auto const opened = world.connect().post(
        "/api/v1/sessions", R"({"username":"wei","password":"correct horse","renewable":true})");
    auto const shown = each.shown(world, text_at(opened, "/refresh_token"));
    auto const answer = refresh(world, shown);
    EXPECT_EQ(answer.status, 401) << each.name;
    EXPECT_EQ(text_at(answer, "/code"), each.refused) << each.name;
  }
}

// The owner finds out: whoever of the two comes second ends the session for both.
TEST(refresh_token, that_was_stolen_ends_its_session) {
  auto world = shop{};
  world.sign_up("wei");
  auto const opened = world.connect().post(
      "/api/v1/sessions", R"({"username":"wei","password":"correct horse","renewable":true})");
  auto const copied = text_at(opened, "/refresh_token");
  auto const thief = refresh(world, copied);
  ASSERT_EQ(world.connect().get("/api/v1/me", as(text_at(thief, "/token"))).status, 200);
  world.advance(seconds{60});
  EXPECT_EQ(text_at(refresh(world, copied), "/code"), "session_reused");
  EXPECT_EQ(world.connect().get("/api/v1/me", as(text_at(thief, "/token"))).status, 401);
  EXPECT_EQ(world.connect().get("/api/v1/me", as(text_at(opened, "/token"))).status, 401);
  EXPECT_EQ(refresh(world, text_at(thief, "/refresh_token")).status, 401);
}

}  // namespace
}  // namespace chepiao::test::token_attacks_tests
