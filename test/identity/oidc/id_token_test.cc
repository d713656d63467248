#include "identity/oidc/id_token.h"

#include <functional>
#include <iostream>
#include <map>

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <boost/json.hpp>

#include "identity/oidc/provider_facts.h"
#include "platform/text/base64url.h"
#include "test/identity/oidc/signer.h"

// What somebody may show instead of a provider's token.

namespace chepiao::oidc {
namespace {

namespace json = boost::json;
using test::coded;
using test::signer;

constexpr auto kNow = instant{seconds{1'800'000'000}};

std::string hmac(std::string const& key, std::string const& text) {
  unsigned char out[32];
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
       reinterpret_cast<unsigned char const*>(text.data()), text.size(), out, nullptr);
  return {reinterpret_cast<char*>(out), sizeof out};
}

class a_token : public ::testing::Test {
 protected:
  static signer const& provider() {
    static auto const kOne = signer{};
    return kOne;
  }
  static signer const& somebody() {
    static auto const kOther = signer{};
    return kOther;
  }
  static std::vector<signing_key> keys() {
    return read_keys(json::serialize(json::object{{"keys", json::array{provider().jwk()}}}))
        .value();
  }

  std::string text() const {
    return coded(json::serialize(header)) + "." + coded(json::serialize(payload));
  }
  std::string token() const { return text() + "." + coded(provider().sign(text())); }

  static std::string outcome(std::string const& shown,
                             std::vector<signing_key> const& by = keys()) {
    constexpr auto kNames = std::to_array<std::string_view>(
        {"malformed", "algorithm", "foreign_key", "unknown_key", "signature", "issuer", "audience",
         "expired", "not_yet", "nonce"});
    auto const expected = expectation{.issuer = "https://id.example.com",
                                      .client_id = "chepiao",
                                      .nonce = "the-nonce",
                                      .role_claim = "groups"};
    auto const who = read_id_token(shown, by, expected, kNow);
    return who ? "taken" : std::string{kNames[static_cast<std::size_t>(who.error())]};
  }

  json::object header{{"alg", "RS256"}, {"kid", "first"}, {"typ", "JWT"}};
  json::object payload{{"iss", "https://id.example.com"},
                       {"aud", "chepiao"},
                       {"sub", "4711"},
                       {"nonce", "the-nonce"},
                       {"iat", 1'800'000'000},
                       {"exp", 1'800'000'300}};
};

TEST_F(a_token, is_taken_when_all_is_right) {
  EXPECT_EQ(outcome(token()), "taken");
  payload["aud"] = json::array{"chepiao"};
  EXPECT_EQ(outcome(token()), "taken");
  payload["aud"] = json::array{"chepiao", "other"};
  payload["azp"] = "chepiao";
  EXPECT_EQ(outcome(token()), "taken");
  header.erase("kid");
  EXPECT_EQ(outcome(token()), "taken") << "there is only one key";
}

TEST_F(a_token, is_refused_for_what_it_says) {
  auto count = 0;
  auto const expect = [&](std::string_view name, json::value value, std::string_view why) {
    auto const before = payload;
    value.is_null() ? static_cast<void>(payload.erase(name))
                    : static_cast<void>(payload[name] = value);
    EXPECT_EQ(outcome(token()), why) << name << ": " << value;
    payload = before;
    ++count;
  };
  for (auto const* const name : {"iss", "aud", "nonce", "exp", "iat", "sub"}) {
    auto const why = std::map<std::string_view, std::string_view>{
        {"iss", "issuer"}, {"aud", "audience"}, {"nonce", "nonce"}};
    auto const known = why.find(name);
    expect(name, nullptr, known == why.end() ? "malformed" : known->second);
    expect(name, json::object{}, known == why.end() ? "malformed" : known->second);
  }
  for (auto const* const other : {"https://id.example.com/", "http://id.example.com",
                                  "https://evil.example", "HTTPS://id.example.com", ""}) {
    expect("iss", other, "issuer");
  }
  expect("aud", "chepiao2", "audience");
  expect("aud", "", "audience");
  expect("aud", json::array{}, "audience");
  expect("aud", json::array{"other"}, "audience");
  expect("aud", json::array{"chepiao", "other"}, "audience");
  expect("azp", "other", "audience");
  expect("nonce", "another-one", "nonce");
  expect("nonce", "", "nonce");
  expect("exp", 1'799'999'940, "expired");
  expect("exp", 0, "expired");
  expect("exp", -1, "expired");
  expect("exp", "1800000300", "malformed");
  expect("exp", 1e300, "malformed");
  expect("iat", 1'800'000'061, "not_yet");
  expect("nbf", 1'800'000'061, "not_yet");
  expect("nbf", "now", "not_yet");
  expect("sub", "", "malformed");
  expect("sub", 4711, "malformed");
  expect("sub", json::string(256, 'x'), "malformed");
  std::cout << count << " tokens with other claims\n";
}

TEST_F(a_token, chooses_neither_algorithm_nor_key) {
  auto const expect = [&](std::string_view name, json::value value, std::string_view why) {
    auto const before = header;
    value.is_null() ? static_cast<void>(header.erase(name))
                    : static_cast<void>(header[name] = value);
    EXPECT_EQ(outcome(token()), why) << name << ": " << value;
    EXPECT_EQ(outcome(text() + "."), why) << "without a signature";
    header = before;
  };
  for (auto const* const other : {"none", "None", "nOnE", "NONE", "", "HS256", "HS512", "RS512",
                                  "PS256", "ES256", "EdDSA", "rs256"}) {
    expect("alg", other, "algorithm");
  }
  expect("alg", nullptr, "algorithm");
  expect("alg", json::array{"RS256"}, "algorithm");
  expect("jku", "https://evil.example/keys", "foreign_key");
  expect("x5u", "https://evil.example/chain", "foreign_key");
  expect("x5c", json::array{"MII"}, "foreign_key");
  expect("jwk", somebody().jwk(), "foreign_key");
  expect("crit", json::array{"exp"}, "foreign_key");
  for (auto const* const other : {"second", "../first", "/dev/null", "first' OR '1'='1", "FIRST"}) {
    expect("kid", other, "unknown_key");
  }
}

TEST_F(a_token, is_refused_without_the_providers_signature) {
  auto const good = token();
  auto const signature = good.substr(text().size() + 1);
  EXPECT_EQ(outcome(text() + "." + coded(somebody().sign(text()))), "signature");
  EXPECT_EQ(outcome(text() + "." + coded(provider().sign(text(), EVP_sha512()))), "signature");
  EXPECT_EQ(outcome(text() + "." + coded(provider().sign("other"))), "signature");
  EXPECT_EQ(outcome(text() + "." + coded(hmac(provider().pem(), text()))), "signature")
      << "HMAC with the public key";
  EXPECT_EQ(outcome(text() + "." + coded(hmac("", text()))), "signature");
  EXPECT_EQ(outcome(text() + "." + coded(std::string(256, '\0'))), "signature");
  EXPECT_EQ(outcome(text() + "."), "signature");
  payload["sub"] = "1";
  EXPECT_EQ(outcome(text() + "." + signature), "signature") << "of another token";
  for (auto i = std::size_t{0}; i < 20; ++i) {
    auto changed = good;
    auto& c = changed[good.size() - 2 - i * 16];
    c = c == 'A' ? 'B' : 'A';
    EXPECT_EQ(outcome(changed), "signature") << i;
  }
}

TEST_F(a_token, is_refused_when_it_is_none) {
  auto const good = token();
  for (auto const& shown :
       {std::string{}, std::string{"."}, std::string{".."}, std::string{"..."}, good + ".",
        good + "=", "." + good, text(), good.substr(1), good + "." + good, std::string{"a.b.c"},
        coded("[]") + "." + coded("{}") + ".", coded("{") + "." + coded("{}") + ".",
        std::string(1'000'000, 'A'), coded(std::string(5'000, '[')) + ".e30."}) {
    EXPECT_EQ(outcome(shown), "malformed") << shown.substr(0, 40);
  }
}

TEST_F(a_token, is_of_no_key_when_several_would_do) {
  auto twice = keys();
  twice.push_back(twice.front());
  EXPECT_EQ(outcome(token(), twice), "unknown_key");
  header.erase("kid");
  EXPECT_EQ(outcome(token(), twice), "unknown_key");
  EXPECT_EQ(outcome(token(), {}), "unknown_key");
}

TEST(keys, are_left_out_when_they_are_weak_or_for_something_else) {
  auto const count = [](json::object key) {
    return read_keys(json::serialize(json::object{{"keys", json::array{std::move(key)}}}))->size();
  };
  auto const good = signer{}.jwk();
  EXPECT_EQ(count(good), 1U);
  auto const with = [&](std::string_view name, json::value value) {
    auto key = good;
    key[name] = std::move(value);
    return key;
  };
  EXPECT_EQ(count(with("use", "enc")), 0U);
  EXPECT_EQ(count(with("alg", "HS256")), 0U);
  EXPECT_EQ(count(with("kty", "oct")), 0U);
  EXPECT_EQ(count(with("n", json::string{coded(std::string(128, '\xFF'))})), 0U) << "1024 bits";
  EXPECT_EQ(count(with("e", "")), 0U);
  EXPECT_EQ(count({{"kty", "EC"},
                   {"crv", "P-256"},
                   {"x", coded(std::string(32, 'x'))},
                   {"y", coded(std::string(32, 'y'))}}),
            0U)
      << "no point of the curve";
  EXPECT_FALSE(read_keys("<html>"));
  EXPECT_FALSE(read_keys("{}"));
}

TEST(facts, are_those_of_the_issuer_that_was_asked) {
  auto const text = [](std::string const& issuer, std::string const& tokens) {
    return R"({"issuer":")" + issuer +
           R"(","authorization_endpoint":"https://a/x","token_endpoint":")" + tokens +
           R"(","jwks_uri":"https://a/keys"})";
  };
  EXPECT_TRUE(read_facts(text("https://a", "https://a/token"), "https://a"));
  EXPECT_FALSE(read_facts(text("https://b", "https://a/token"), "https://a"));
  EXPECT_FALSE(read_facts(text("https://a", "http://a/token"), "https://a")) << "in the clear";
  EXPECT_FALSE(read_facts(text("https://a", ""), "https://a"));
  EXPECT_FALSE(read_facts("{}", "https://a"));
  EXPECT_EQ(discovery_url("https://a/"), "https://a/.well-known/openid-configuration");
}

}  // namespace
}  // namespace chepiao::oidc
