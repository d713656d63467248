#include <string>

#include <gtest/gtest.h>

#include "agency/signing/parameters.h"
#include "agency/signing/signature.h"
#include "test/agency/signing/request_text.h"

// What callers can compare their own code with; docs/agencies/api-and-signing.md shows the same.

namespace chepiao::signing::test {
namespace {

auto const kPlain = parameters{{"username", "agency01"},
                               {"api_key", "ak_7Q2mVb1x"},
                               {"requestId", "20261120-000001"},
                               {"callbackUrl", "https://agency.example/cb"},
                               {"from", "BJP"},
                               {"to", "SHH"},
                               {"date", "2026-11-25"}};

TEST(vector, of_tier_md5_in_three_styles) {
  auto const text = string_to_sign(kPlain);
  EXPECT_EQ(text,
            "api_key=ak_7Q2mVb1x&callbackUrl=https://agency.example/cb&date=2026-11-25&from=BJP&"
            "requestId=20261120-000001&to=SHH&username=agency01");
  EXPECT_EQ(signature_of(text, kSecret, tier::md5), "BE40D2B0D54728AE60B90B03A0CCF0AC");
  EXPECT_EQ(signature_of(string_to_sign(kPlain, sign_style::kv_append), kSecret, tier::md5,
                         sign_style::kv_append),
            "bc0d22b406ccd8da90ca94238d1ea567");
  EXPECT_EQ(
      signature_of(string_to_sign(kPlain, sign_style::top), kSecret, tier::md5, sign_style::top),
      "73FBA368F7A2A21B196DC02B7FF60BB5");
}

TEST(vector, of_tier_hmac) {
  auto given = kPlain;
  given["sign_type"] = "HMAC-SHA256";
  given["timestamp"] = "1795190400";
  auto const text = string_to_sign(given);
  EXPECT_EQ(text,
            "api_key=ak_7Q2mVb1x&callbackUrl=https://agency.example/cb&date=2026-11-25&from=BJP&"
            "requestId=20261120-000001&sign_type=HMAC-SHA256&timestamp=1795190400&to=SHH&username="
            "agency01");
  EXPECT_EQ(signature_of(text, kSecret, tier::hmac),
            "5A89B12B76DE162DF90499E441CBF720D41C8F61154C6102119FCACFDFC98344");
}

TEST(vector, of_nested_values) {
  auto const given = read_json(
      R"({ "username": "agency01", "api_key": "ak_7Q2mVb1x", "requestId": "20261120-000002",
    "callbackUrl": "", "train": "G1",
    "passengers": [ {"name": "张三", "idNo": "110101199001011237"}, {"name": "\u674e\u56db", "idNo": "110101199202023456"} ] })");
  auto const text = string_to_sign(given.value());
  EXPECT_EQ(text,
            "api_key=ak_7Q2mVb1x&passengers=[{\"idNo\":\"110101199001011237\",\"name\":\"张三\"},"
            "{\"idNo\":\"110101199202023456\",\"name\":\"李四\"}]&requestId=20261120-000002&train="
            "G1&username=agency01");
  EXPECT_EQ(signature_of(text, kSecret, tier::md5), "AFF803280A79D1EA313B3B2DF087A6C5");
}

TEST(vector, of_tier_raw) {
  constexpr auto kBody = std::string_view{R"({"from":"BJP","to":"SHH","date":"2026-11-25"})"};
  auto const text = string_to_sign(raw_request{
      .target = "/api/v1/tasks", .time = "1795190400", .nonce = "20261120-000003", .body = kBody});
  EXPECT_EQ(text,
            "CP2-HMAC-SHA256\nPOST\n/api/v1/tasks\n1795190400\n20261120-000003\n"
            "6cae3a8048fd29db509f1475f8e48984525c0984754791d0ca93f7683268c2c9\n");
  auto const headers = signed_headers(
      {.target = "/api/v1/tasks", .body = kBody, .key = "ak_7Q2mVb1x", .nonce = "20261120-000003"},
      "secret_test", kNow);
  EXPECT_EQ(headers,
            (header_list{{"X-CP-Key", "ak_7Q2mVb1x"},
                         {"X-CP-Timestamp", "1795190400"},
                         {"X-CP-Nonce", "20261120-000003"},
                         {"X-CP-Signature", "v1=Unt7JShUufpOZjeXCnSK95tnQrv1X7/jB2ycFOr/bFE="}}));
}

// The example of WeChat Pay's documentation, version 2: code written for it works here.
TEST(vector, of_wechat_pay) {
  constexpr auto kKey = std::string_view{"192006250b4c09247ec02edce69f6a2d"};
  auto const text = string_to_sign(parameters{{"appid", "wxd930ea5d5a258f4f"},
                                              {"mch_id", "10000100"},
                                              {"device_info", "1000"},
                                              {"body", "test"},
                                              {"nonce_str", "ibuaiVcKdpRxkhJA"}});
  EXPECT_EQ(text,
            "appid=wxd930ea5d5a258f4f&body=test&device_info=1000&mch_id=10000100&nonce_str="
            "ibuaiVcKdpRxkhJA");
  EXPECT_EQ(signature_of(text, kKey, tier::md5), "9A0A8659F005D6984697E2CA0A9CF3B7");
  EXPECT_EQ(signature_of(text, kKey, tier::hmac),
            "6A9AE1657590FD6257D693A078E1C3E4BB6BA4DC30B23E0EE2496E54170DACD6");
}

}  // namespace
}  // namespace chepiao::signing::test
