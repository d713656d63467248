#include <map>
#include <set>
#include <string>

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "test/server/api/agency_house.h"

// Who is called back, signed with what, and whose calls are believed. Checked by the documents
// alone.

namespace chepiao::test::agency_callbacks_tests {
namespace {

namespace json = boost::json;

std::string const kAdmin = "/api/v1/admin/agency";
std::string const kCalled = R"({"callbackUrl":"https://agency.example/cb",)" + kQuery.substr(1);

struct agency_callbacks : testing::Test {
  outbound::call next_callback() {
    auto called = h.world.outside.next();
    EXPECT_TRUE(called);
    return called.value_or(outbound::call{});
  }
  void have_done(key const& by) {
    auto const asked = h.post(by, "/api/query_av", kCalled);
    EXPECT_EQ(text_at(asked, "/code"), "0") << asked.body;
    h.report(h.take(), R"({"status":"DONE","result":{}})");
  }
  // Parameters signed as code for WeChat Pay v2 does it.
  void have_done_by_parameters(key const& by) {
    auto const time =
        std::to_string(std::chrono::floor<seconds>(h.world.time.now()).time_since_epoch().count());
    auto const text = "api_key=" + by.name +
                      "&callbackUrl=https://agency.example/cb&date=2026-11-25&from=BJP"
                      "&requestId=20261120-000077&sign_type=HMAC-SHA256&timestamp=" +
                      time + "&to=SHH&username=wei";
    auto const done = h.world.connect().request(
        "POST", "/api/query_av", text + "&sign=" + hmac_of(text, by.secret),
        {{"Content-Type", "application/x-www-form-urlencoded"}});
    EXPECT_EQ(text_at(done, "/code"), "0") << done.body;
    h.report(h.take(), R"({"status":"DONE","result":{}})");
  }
  static std::string hmac_of(std::string const& text, std::string const& secret) {
    auto const whole = text + "&key=" + secret;
    return to_hex(hmac_sha256(std::as_bytes(std::span{secret}), std::as_bytes(std::span{whole})));
  }
  static std::map<std::string, std::string> headers_of(outbound::call const& call) {
    return {call.headers.begin(), call.headers.end()};
  }
  // https://www.standardwebhooks.com: of several signatures one has to be right.
  static bool is_signed_with(outbound::call const& call, std::string const& secret) {
    auto const coded = secret.substr(std::string_view{"whsec_"}.size());
    auto raw = std::string(coded.size(), '\0');
    ::EVP_DecodeBlock(reinterpret_cast<unsigned char*>(raw.data()),
                      reinterpret_cast<unsigned char const*>(coded.data()),
                      static_cast<int>(coded.size()));
    raw.resize(32);
    auto said = headers_of(call);
    auto const own = "v1," + base64_hmac(raw, said["webhook-id"] + "." + said["webhook-timestamp"] +
                                                  "." + call.body);
    return (" " + said["webhook-signature"] + " ").contains(" " + own + " ");
  }
  std::string key_id() {
    return text(h.told("GET", "/api/v1/agency/keys", "", h.wei).at("keys").at(0).at("key_id"));
  }
  std::string code_of(key const& by) {
    return text_at(h.post(by, "/api/task_status", R"({"task_id":"T1"})"), "/code");
  }
  agency_house h{};
};

TEST_F(agency_callbacks, are_good_for_the_old_and_the_new_secret_while_it_is_replaced) {
  auto const old = h.webhook_secret;
  auto const fresh = text(h.told("POST", "/api/v1/agency/keys/" + key_id() + "/secret",
                                 R"({"which":"webhook_secret"})", h.wei)
                              .at("webhook_secret"));
  have_done(h.program);
  auto const both = next_callback();
  EXPECT_TRUE(is_signed_with(both, old));
  EXPECT_TRUE(is_signed_with(both, fresh));
  h.world.advance(std::chrono::hours{25});
  have_done(h.program);
  auto const one = next_callback();
  EXPECT_FALSE(is_signed_with(one, old));
  EXPECT_TRUE(is_signed_with(one, fresh));
}

TEST_F(agency_callbacks, are_signed_as_the_request_was) {
  h.told("PUT", kAdmin + "/settings/signing.md5_allowed", R"({"value":"true"})", h.chief);
  auto const old = h.new_key("wei", R"({"name":"old","tier":"md5"})");
  have_done_by_parameters(old);
  auto const called = next_callback();
  auto said = json::parse(called.body).as_object();
  EXPECT_EQ(text(said.at("sign_type")), "HMAC-SHA256") << "though the key would take MD5";
  have_done(old);
  auto const raw = next_callback();
  EXPECT_FALSE(json::parse(raw.body).as_object().contains("sign"));
  EXPECT_TRUE(headers_of(raw).contains("X-CP-Signature"));
}

TEST_F(agency_callbacks, of_some_hours_are_sent_again) {
  auto const from = to_rfc3339_utc(h.world.time.now());
  auto const until = to_rfc3339_utc(h.world.time.now() + seconds{1});
  // The callback is given up at once, because the key that would sign it is gone.
  auto const made = h.told("POST", kAdmin + "/members/wei/keys", R"({"name":"gone"})", h.chief);
  h.post({.name = text(made.at("api_key")), .secret = text(made.at("secret"))}, "/api/query_av",
         kCalled);
  h.ask("DELETE", "/api/v1/agency/keys/" + text(made.at("key_id")), "", h.wei);
  h.report(h.take(), R"({"status":"DONE","result":{}})");
  auto const times = R"({"from":")" + from + R"(","until":")" + until + "\"}";
  auto const own = std::string{"/api/v1/agency/callback-replays"};
  EXPECT_EQ(text(h.told("POST", own, times, h.wei).at("callbacks")), "1");
  auto const path = kAdmin + "/members/wei/callback-replays";
  EXPECT_EQ(text(h.told("POST", path, times, h.chief).at("callbacks")), "1");
  auto const later = R"({"from":")" + until + R"(","until":"2099-01-01T00:00:00Z"})";
  EXPECT_EQ(text(h.told("POST", own, later, h.wei).at("callbacks")), "0");
  auto const backwards = R"({"from":")" + until + R"(","until":")" + from + "\"}";
  EXPECT_EQ(h.ask("POST", path, backwards, h.chief).status, 422);
}

// Whoever has seen an API key can say it, but not sign.
TEST_F(agency_callbacks, strangers_do_not_use_up_the_calls_of_a_key) {
  h.told("PUT", kAdmin + "/settings/signing.requests_per_minute", R"({"value":"2"})", h.chief);
  auto const stranger = key{h.program.name, "sk_guessed"};
  auto codes = std::map<std::string, int>{};
  for (auto i = 0; i < 610; ++i) {
    ++codes[code_of(stranger)];
  }
  EXPECT_EQ(codes, (std::map<std::string, int>{{"40101", 600}, {"42901", 10}}));
  EXPECT_EQ(code_of(h.program), "40401") << "believed: there is no such task";
  EXPECT_EQ(code_of(h.program), "40401");
  EXPECT_EQ(code_of(h.program), "42901");
}

TEST_F(agency_callbacks, staff_ends_a_secret_that_others_know) {
  auto const path = kAdmin + "/keys/" + key_id() + "/secret";
  auto const made = h.told("POST", path, R"({"which":"secret","old_ends_now":true})", h.chief);
  EXPECT_EQ(code_of(h.program), "40101");
  EXPECT_EQ(code_of({h.program.name, text(made.at("secret"))}), "40401");
  EXPECT_EQ(h.ask("POST", path, R"({"which":"secret"})", h.wei).status, 403);
}

}  // namespace
}  // namespace chepiao::test::agency_callbacks_tests
