#include "agency/signing/callback.h"

#include <string>

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "test/agency/signing/request_text.h"

namespace chepiao::signing::test::callback_tests {
namespace {

constexpr auto kBody = std::string_view{
    R"({"requestId":"20261120-000001","taskId":"T17","code":0,"result":{"pnr":"ABC234","fare":553.50},"msg":"成功"})"};
constexpr auto kWebhookSecret = std::string_view{"whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"};

signed_callback sent(tier by,
                     sign_style style = {},
                     std::string_view url = "https://agency.example/cb?shop=1#top") {
  return sign_callback({.id = "msg_p5jXN8AQM9LWM0D4loKWxJek", .url = url, .body = kBody},
                       {.by = by,
                        .style = style,
                        .key = "ak_1",
                        .secret = kSecret,
                        .webhook_secrets = {std::string{kWebhookSecret}}},
                       kNow)
      .value();
}

std::string header(signed_callback const& from, std::string_view name) {
  auto const found =
      std::ranges::find_if(from.headers, [&](auto const& each) { return each.first == name; });
  return found == from.headers.end() ? "" : found->second;
}

TEST(callback, is_checked_like_a_request) {
  struct {
    tier by;
    sign_style style;
    char const* type;
  } const rows[] = {{tier::md5, sign_style::kv_key, "MD5"},
                    {tier::md5, sign_style::kv_append, "MD5"},
                    {tier::md5, sign_style::top, "MD5"},
                    {tier::hmac, sign_style::kv_key, "HMAC-SHA256"}};
  for (auto const& row : rows) {
    auto const callback = sent(row.by, row.style);
    auto const given = read_json(callback.body).value();
    EXPECT_EQ(value_of(given, "sign"),
              signature_of(string_to_sign(given, row.style), kSecret, row.by, row.style));
    EXPECT_EQ(value_of(given, "sign_type"), row.type);
    EXPECT_EQ(value_of(given, "timestamp"), "1795190400");
    EXPECT_EQ(value_of(given, "result"), R"({"fare":553.50,"pnr":"ABC234"})");
    EXPECT_EQ(header(callback, "X-CP-Signature"), "");
  }
}

TEST(callback, of_tier_raw_is_signed_in_its_headers) {
  auto const callback = sent(tier::raw);
  auto const given = read_json(callback.body).value();
  EXPECT_FALSE(given.contains("sign") || given.contains("sign_type"));
  auto const text = string_to_sign(raw_request{.target = "/cb?shop=1",
                                               .time = "1795190400",
                                               .nonce = "msg_p5jXN8AQM9LWM0D4loKWxJek",
                                               .body = callback.body});
  EXPECT_EQ(header(callback, "X-CP-Signature"), "v1=" + signature_of(text, kSecret, tier::raw));
  EXPECT_EQ(header(callback, "X-CP-Nonce"), header(callback, "webhook-id"));
  auto const bare = sent(tier::raw, {}, "https://agency.example");
  EXPECT_NE(header(bare, "X-CP-Signature"), header(callback, "X-CP-Signature"));
}

TEST(callback, is_a_standard_webhook_in_every_tier) {
  auto const key = from_base64(kWebhookSecret.substr(6)).value();
  for (auto const by : {tier::md5, tier::hmac, tier::raw}) {
    auto const callback = sent(by);
    auto const text = header(callback, "webhook-id") + "." + header(callback, "webhook-timestamp") +
                      "." + callback.body;
    EXPECT_EQ(header(callback, "webhook-signature"),
              "v1," + to_base64(hmac_sha256(key, bytes_of(text))));
  }
}

// Whoever has the new secret already, and whoever has not yet, finds a signature that is right.
TEST(callback, is_signed_by_both_secrets_while_one_replaces_the_other) {
  auto const callback = sign_callback({.id = "cb-1", .url = "https://a.example/", .body = kBody},
                                      {.by = tier::hmac,
                                       .secret = kSecret,
                                       .webhook_secrets = {"new", std::string{kWebhookSecret}}},
                                      kNow)
                            .value();
  auto const text = "cb-1." + header(callback, "webhook-timestamp") + "." + callback.body;
  auto const with = [&](std::span<std::byte const> key) {
    return "v1," + to_base64(hmac_sha256(key, bytes_of(text)));
  };
  EXPECT_EQ(header(callback, "webhook-signature"),
            with(bytes_of("new")) + " " + with(from_base64(kWebhookSecret.substr(6)).value()));
}

TEST(callback, that_cannot_be_signed_is_refused) {
  struct {
    char const* url;
    char const* body;
    char const* secret;
    char const* field;
  } const rows[] = {{"ftp://a.example/", "{}", "s", "url"},
                    {"agency.example/cb", "{}", "s", "url"},
                    {"https://a.example/", R"({"sign":"x"})", "s", "sign"},
                    {"https://a.example/", "{}", "whsec_?", "webhook_secrets"},
                    {"https://a.example/", "{}", "", "webhook_secrets"}};
  for (auto const& row : rows) {
    auto const callback =
        sign_callback({.id = "1", .url = row.url, .body = row.body},
                      {.by = tier::hmac, .secret = "s", .webhook_secrets = {row.secret}}, kNow);
    EXPECT_EQ(callback.error(), (refusal{refusal_code::invalid_field, row.field}));
  }
  EXPECT_EQ(sign_callback({.id = "1", .url = "https://a.example/", .body = " {} "},
                          {.by = tier::raw, .secret = "s", .webhook_secrets = {"s"}}, kNow)
                .value()
                .body,
            R"( {"timestamp":"1795190400"})");
}

}  // namespace
}  // namespace chepiao::signing::test::callback_tests
