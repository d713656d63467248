#include "agency/signing/debugger.h"

#include <string>

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "test/agency/signing/request_text.h"

namespace chepiao::signing::test::debugger_tests {
namespace {

constexpr auto kHmac = std::string_view{
    "GET "
    "/api/"
    "task_status?username=a&api_key=ak_1&requestId=12345678&note=a%20b&empty=&sign_type=HMAC-"
    "SHA256&"
    "timestamp=1795190400&sign=SIGN"};
constexpr auto kMd5 =
    std::string_view{"GET /api/task_status?username=a&api_key=ak_1&requestId=12345678&sign=SIGN"};
constexpr auto kRaw = std::string_view{
    "GET /api/v1/tasks?page=2\nx-cp-key: ak_1\nx-cp-timestamp: 1795190400\nx-cp-nonce: "
    "12345678\nx-cp-signature: v1=SIGN\n"};
auto const kOwner = credential{
    .username = "a", .secret = std::string{kSecret}, .weakest = tier::md5, .may_omit_time = true};

explanation explained(std::string_view request,
                      std::string const& signature,
                      std::string_view their_text = "") {
  auto const text = request_text{replaced(std::string{request}, "SIGN", signature)};
  return explain(read_claim(text.call()).value(), &kOwner, their_text, seconds{300}, kNow);
}

TEST(debugger, shows_what_is_signed_and_where_theirs_differs) {
  auto const good = explained(kHmac, signature_for(std::string{kHmac}));
  EXPECT_EQ(good.why, std::nullopt);
  EXPECT_EQ(good.text,
            "api_key=ak_1&note=a "
            "b&requestId=12345678&sign_type=HMAC-SHA256&timestamp=1795190400&username=a");
  EXPECT_FALSE(good.text.contains(kSecret));
  EXPECT_EQ(explained(kHmac, "0", good.text).differs_at, std::nullopt);
  EXPECT_EQ(explained(kHmac, "0", "api_key=ak_1&note=a%20b").differs_at,
            std::string_view{"api_key=ak_1&note=a"}.size());
  EXPECT_EQ(explained(kHmac, "0", good.text + "&").differs_at, good.text.size());
}

TEST(debugger, knows_what_others_did_wrong) {
  auto const hmac = [](std::string const& text) { return signature_of(text, kSecret, tier::hmac); };
  auto const raw = [](std::string const& text) { return signature_of(text, kSecret, tier::raw); };
  auto const bare = [](std::string const& text) {
    return to_hex(hmac_sha256(bytes_of(kSecret), bytes_of(text)));
  };
  auto const text = explained(kHmac, "0").text;
  auto const raw_text = explained(kRaw, "0").text;
  struct {
    std::string_view request;
    std::string signature;
    std::string_view slip;
  } const rows[] = {
      {kMd5, signature_for(std::string{kMd5}, kSecret, sign_style::kv_append), "other_style"},
      {kMd5, signature_for(std::string{kMd5}, kSecret, sign_style::top), "other_style"},
      {kHmac, bare(text), "no_key_part"},
      {kHmac, hmac(replaced(text, "&note", "&empty=&note")), "empty_values"},
      {kHmac, hmac(replaced(text, "a b", "a%20b")), "escaped_values"},
      {kHmac, hmac(replaced(text, "&sign_type=HMAC-SHA256", "")), "no_sign_type"},
      {kRaw, raw(replaced(raw_text, "?page=2", "")), "no_query"},
      {kRaw, raw(raw_text.substr(0, raw_text.size() - 1)), "no_last_line_end"},
      {kRaw, bare(raw_text), "hex"},
      {kHmac, "0", ""},
  };
  for (auto const& row : rows) {
    auto const what = explained(row.request, row.signature);
    EXPECT_EQ(what.why, fault::wrong_signature);
    EXPECT_EQ(what.likely != nullptr ? what.likely->name : "", row.slip);
  }
}

TEST(debugger, tells_nothing_of_a_key_that_nobody_has) {
  auto const text = request_text{kMd5};
  auto const what = explain(read_claim(text.call()).value(), nullptr, "", seconds{300}, kNow);
  EXPECT_EQ(what.why, fault::unknown_key);
  EXPECT_EQ(what.likely, nullptr);
}

}  // namespace
}  // namespace chepiao::signing::test::debugger_tests
