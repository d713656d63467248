#include <map>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "test/agency/signing/request_text.h"

// What somebody can do to a request who sees it, has a key of their own, and no secret. Each row:
// in an honest request, the first `from` becomes `to`; it comes so much later; and this is what
// becomes of it.

namespace chepiao::signing::test::attacks_tests {
namespace {

constexpr auto kMd5 = std::string_view{
    "POST /api/book_pnr\n\n"
    R"({"username":"agency01","api_key":"ak_old","requestId":"20261120-000001","from":"BJP","to":"SHH","sign":"SIGN"})"};

constexpr auto kHmac = std::string_view{
    "POST /api/book_pnr\ncontent-type: application/json\n\n"
    R"({"username":"agency01","api_key":"ak_new","requestId":"20261120-000001","callbackUrl":"https://agency.example/cb",)"
    R"("from":"BJP","to":"SHH","weight":1.0,"passengers":[{"name":"张三","type":1}],"sign_type":"HMAC-SHA256",)"
    R"("timestamp":"1795190400","sign":"SIGN"})"};

constexpr auto kForm = std::string_view{
    "POST /api/query_av\ncontent-type: application/x-www-form-urlencoded\n\n"
    "username=agency01&api_key=ak_new&requestId=20261120-000001&from=BJP&to=SHH&sign_type=HMAC-"
    "SHA256&"
    "timestamp=1795190400&sign=SIGN"};

constexpr auto kRaw = std::string_view{
    "POST /api/v1/tasks?dry=1\nx-cp-key: ak_new\nx-cp-timestamp: 1795190400\nx-cp-nonce: "
    "20261120-000003\n"
    "x-cp-signature: v1=SIGN\n\n"
    R"({"username":"agency01","from":"BJP","to":"SHH"})"};

struct attack {
  std::string_view what;
  std::string_view request;
  std::string_view from;
  std::string_view to;
  std::string_view verdict;
  seconds later{0};
};

constexpr attack kAttacks[] = {
    // what is said
    {"another value", kHmac, R"("BJP")", R"("SHH")", "wrong_signature"},
    {"a value a letter longer", kHmac, "BJP", "BJPP", "wrong_signature"},
    {"a value in another case", kHmac, "BJP", "bjp", "wrong_signature"},
    {"two values changed over", kHmac, R"("BJP","to":"SHH")", R"("SHH","to":"BJP")",
     "wrong_signature"},
    {"a field more", kHmac, R"("from")", R"("max":"9","from")", "wrong_signature"},
    {"a field less", kHmac, R"("weight":1.0,)", "", "wrong_signature"},
    {"a field emptied", kHmac, R"("SHH")", R"("")", "wrong_signature"},
    {"a field made null", kHmac, R"("SHH")", "null", "wrong_signature"},
    {"a field renamed", kHmac, R"("from")", R"("From")", "wrong_signature"},
    {"called back elsewhere", kHmac, "agency.example", "evil.example", "wrong_signature"},
    {"a nested value", kHmac, "张三", "李四", "wrong_signature"},
    {"a nested field more", kHmac, R"("type":1)", R"("type":1,"vip":true)", "wrong_signature"},
    {"a nested null more", kHmac, R"("type":1)", R"("type":1,"vip":null)", "wrong_signature"},
    {"a passenger more", kHmac, R"("type":1})", R"("type":1},{"name":"王五"})", "wrong_signature"},
    {"a nested number as text", kHmac, R"("type":1)", R"("type":"1")", "wrong_signature"},
    {"1.0 written 1", kHmac, "1.0", "1", "wrong_signature"},
    {"1.0 written 10e-1", kHmac, "1.0", "10e-1", "wrong_signature"},
    // one text for two requests
    {"two fields in one value", kHmac, R"("BJP","to":"SHH")", R"("BJP&to=SHH")",
     "invalid_field from"},
    {"the same, escaped", kForm, "from=BJP&to=SHH", "from=BJP%26to%3DSHH", "invalid_field from"},
    {"the rest in a value", kHmac, R"("agency01")", R"("x&username=agency01")",
     "invalid_field username"},
    {"hidden in a nested value", kHmac, "张三", "张三&to=SHH", "invalid_field passengers"},
    // names
    {"a field said twice", kHmac, R"("from":"BJP")", R"("from":"BJP","from":"SHH")",
     "invalid_field from"},
    {"twice, once escaped", kHmac, R"("from":"BJP")", R"("from":"BJP","\u0066rom":"SHH")",
     "invalid_field from"},
    {"twice, once null", kHmac, R"("from":"BJP")", R"("from":"BJP","from":null)",
     "invalid_field from"},
    {"a nested name twice", kHmac, R"("type":1)", R"("type":1,"type":2)", "invalid_field type"},
    {"once more in the query", kHmac, "/book_pnr", "/book_pnr?from=SHH", "invalid_field from"},
    {"twice in a form", kForm, "from=BJP", "from=SHH&from=BJP", "invalid_field"},
    {"a second requestId in the query", kForm, "/query_av", "/query_av?requestId=20261120-000009",
     "invalid_field requestId"},
    {"a Cyrillic \"from\"", kHmac, R"("from")", "\"fr\xD0\xBEm\"", "invalid_field"},
    {"a name with a blank", kHmac, R"("from")", R"("from ")", "invalid_field"},
    {"a name with the rest in it", kForm, "from=BJP", "from%3DBJP%26x=", "invalid_field"},
    {"a full-width value", kHmac, R"("BJP")", "\"\xEF\xBC\xA2JP\"", "wrong_signature"},
    {"a value of bytes that are no text", kForm, "BJP", "%FF%FE", "malformed_json"},
    {"a zero byte after the value", kHmac, "BJP", "BJP\\u0000", "wrong_signature"},
    // the body
    {"something after the body", kHmac, "\"SIGN\"}", "\"SIGN\"}{}", "malformed_json"},
    {"a list instead", kHmac, R"({"username")", R"([{"username")", "malformed_json"},
    {"a form read as an upload", kForm, "x-www-form-urlencoded", "octet-stream",
     "unsupported_media_type"},
    // the signature
    {"none", kHmac, R"(,"sign":"SIGN")", "", "wrong_signature"},
    {"an empty one", kHmac, R"("SIGN")", R"("")", "wrong_signature"},
    {"null", kHmac, R"("SIGN")", "null", "wrong_signature"},
    {"true", kHmac, R"("SIGN")", "true", "wrong_signature"},
    {"in a list", kHmac, R"("SIGN")", R"(["SIGN"])", "wrong_signature"},
    {"in an object", kHmac, R"("SIGN")", R"({"$ne":"SIGN"})", "wrong_signature"},
    {"with a letter more", kHmac, "SIGN", "SIGN0", "wrong_signature"},
    {"with a blank before", kHmac, "SIGN", " SIGN", "wrong_signature"},
    {"its name in another case", kHmac, R"("sign":)", R"("Sign":)", "wrong_signature"},
    // the way of signing
    {"down to MD5", kHmac, "HMAC-SHA256", "MD5", "weak_tier"},
    {"down by leaving it out", kHmac, R"("sign_type":"HMAC-SHA256",)", "", "weak_tier"},
    {"none at all", kHmac, "HMAC-SHA256", "none", "invalid_field sign_type"},
    {"in small letters", kHmac, "HMAC-SHA256", "hmac-sha256", "invalid_field sign_type"},
    {"with a blank", kHmac, "HMAC-SHA256", "HMAC-SHA256 ", "invalid_field sign_type"},
    {"two of them", kHmac, R"("HMAC-SHA256")", R"(["HMAC-SHA256","MD5"])",
     "invalid_field sign_type"},
    {"MD5 said where it was not", kMd5, R"("from")", R"("sign_type":"MD5","from")",
     "wrong_signature"},
    {"up, with the MD5 signature", kMd5, R"("from")",
     R"("timestamp":1795190400,"sign_type":"HMAC-SHA256","from")", "wrong_signature"},
    // who and when
    {"a key that nobody has", kHmac, "ak_new", "ak_nobody", "unknown_key"},
    {"no key", kHmac, R"("ak_new")", R"("")", "unknown_key"},
    {"another user's key", kHmac, "ak_new", "ak_other", "foreign_username"},
    {"another username", kHmac, "agency01", "agency02", "foreign_username"},
    {"no username", kHmac, R"("username":"agency01",)", "", "foreign_username"},
    {"five minutes late", kHmac, "", "", "stale", seconds{301}},
    {"five minutes early", kHmac, "", "", "stale", seconds{-301}},
    {"late, with a new time", kHmac, "1795190400", "1795190701", "wrong_signature", seconds{301}},
    {"no time", kHmac, R"("timestamp":"1795190400",)", "", "no_time"},
    {"a time in the far future", kHmac, "1795190400", "99999999999", "stale"},
    {"a time before all times", kHmac, "1795190400", "-1795190400", "stale"},
    {"a time that is too long", kHmac, "1795190400", "17951904000000000000", "stale"},
    {"an MD5 request with a time that is over", kMd5, R"("from")", R"("timestamp":1,"from")",
     "stale"},
    // signed as sent
    {"the body's value", kRaw, R"("BJP")", R"("SHH")", "wrong_signature"},
    {"a blank in the body", kRaw, R"("from":)", R"("from": )", "wrong_signature"},
    {"the order in the body", kRaw, R"("from":"BJP","to":"SHH")", R"("to":"SHH","from":"BJP")",
     "wrong_signature"},
    {"another body", kRaw, R"({"username":"agency01","from":"BJP","to":"SHH"})", "{}",
     "wrong_signature"},
    {"no body", kRaw, R"({"username":"agency01","from":"BJP","to":"SHH"})", "", "wrong_signature"},
    {"another path", kRaw, "/api/v1/tasks", "/api/v1/tasks/T1/cancel", "wrong_signature"},
    {"a path that means the same", kRaw, "/api/v1/tasks", "/api//v1/tasks", "wrong_signature"},
    {"another query", kRaw, "dry=1", "dry=0", "wrong_signature"},
    {"no query", kRaw, "?dry=1", "", "wrong_signature"},
    {"another method", kRaw, "POST", "PUT", "wrong_signature"},
    {"another nonce", kRaw, "20261120-000003", "20261120-000004", "wrong_signature"},
    {"another time", kRaw, "1795190400", "1795190401", "wrong_signature"},
    {"another version", kRaw, "v1=", "v0=", "wrong_signature"},
    {"no version", kRaw, "v1=", "", "wrong_signature"},
    {"with more padding", kRaw, "SIGN", "SIGN=", "wrong_signature"},
    {"two nonces", kRaw, "x-cp-nonce", "x-cp-nonce: 20261120-000004\nx-cp-nonce",
     "invalid_field x-cp-nonce"},
    {"no signature", kRaw, "x-cp-signature", "x-other", "invalid_field x-cp-signature"},
    {"one header gone", kRaw, "x-cp-", "x-", "invalid_field x-cp-key"},
    {"a foreign username in the body", kRaw, "agency01", "agency02", "foreign_username"},
    {"a second requestId in the body", kRaw, R"("from")", R"("requestId":"20261120-000004","from")",
     "invalid_field requestId"},
    {"a second key in the body", kRaw, R"("from")", R"("api_key":"ak_other","from")",
     "invalid_field api_key"},
    {"a second signature in the body", kRaw, R"("from")", R"("sign_type":"MD5","sign":"0","from")",
     "invalid_field sign"},
    {"another user's key with one's own", kRaw, "ak_new", "ak_other", "foreign_username"},
};

std::map<std::string, credential, std::less<>> const kKeys = {
    {"ak_old",
     {.username = "agency01",
      .secret = std::string{kSecret},
      .weakest = tier::md5,
      .may_omit_time = true}},
    {"ak_new", {.username = "agency01", .secret = std::string{kSecret}}},
    {"ak_other", {.username = "agency02", .secret = "a secret of their own"}}};

credential const* owner_of(request_text const& request) {
  auto const claim = read_claim(request.call());
  auto const found = claim ? kKeys.find(claim->key) : kKeys.end();
  return found == kKeys.end() ? nullptr : &found->second;
}

std::string outcome_of(std::string const& text, instant now = kNow) {
  auto const request = request_text{text};
  return verdict_on(request, owner_of(request), now);
}

TEST(honest_request, holds) {
  for (auto const honest : {kMd5, kHmac, kForm, kRaw}) {
    EXPECT_EQ(outcome_of(signed_text(honest)), "holds") << honest;
  }
}

TEST(attack, is_refused) {
  for (auto const& row : kAttacks) {
    // First altered, then the honest signature put in: so rows can alter what is around it.
    ASSERT_TRUE(row.request.contains(row.from)) << row.what;
    auto const altered = replaced(std::string{row.request}, row.from, row.to);
    auto const sent = replaced(altered, "SIGN", signature_for(std::string{row.request}));
    EXPECT_EQ(outcome_of(sent, kNow + row.later), row.verdict) << row.what << "\n" << sent;
  }
  EXPECT_GE(std::size(kAttacks), 30U);
}

TEST(attack, by_cutting_the_signature_short_is_refused) {
  for (auto const honest : {kMd5, kHmac, kForm, kRaw}) {
    auto const whole = signature_for(std::string{honest});
    for (auto size = std::size_t{0}; size < whole.size(); ++size) {
      EXPECT_EQ(outcome_of(replaced(std::string{honest}, "SIGN", whole.substr(0, size))),
                "wrong_signature");
    }
  }
}

TEST(attack, with_an_empty_secret_is_refused) {
  auto const blank =
      credential{.username = "agency01", .weakest = tier::md5, .may_omit_time = true};
  for (auto const honest : {kMd5, kHmac, kForm, kRaw}) {
    auto const request = request_text{signed_text(honest, "")};
    EXPECT_EQ(verdict_on(request, owner_of(request)),
              "wrong_signature");  // no previous secret either
    EXPECT_EQ(verdict_on(request, &blank), "wrong_signature");
  }
}

}  // namespace
}  // namespace chepiao::signing::test::attacks_tests
