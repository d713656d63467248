#include <array>
#include <string_view>

#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "platform/crypto/rsa.h"
#include "platform/text/form.h"
#include "retail/payment/alipay_text.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/chinese.h"
#include "retail/payment/compare.h"
#include "retail/payment/stripe_signature.h"
#include "retail/payment/wechat_bill.h"
#include "retail/payment/wechat_cipher.h"
#include "test/emulators/keys.h"

namespace chepiao::payment {
namespace {

// The example of https://pay.weixin.qq.com/doc/v3/merchant/4012365340, with the public half of the
// key that is printed there.
TEST(rsa_signature, is_the_one_of_wechat_pays_documentation) {
  auto const key = checking_key{R"(-----BEGIN PUBLIC KEY-----
MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAptpm+qvIDCh/9wjU26SQ
CK26ogYkBhDrYxnAaw2JbbBsp1oDbHKk+1r381NeBUG2HEFAuU+Fr72u5ot3yKdz
oF/FajAzQNKnm569/D3upKoi8mYBaST15Uig8j8qoUW1U217LL0jEHlSnHV3lcaD
TXqDpTRR4Bfz9IqOgJgFZ8/oTfEomSrjrLYef81Eyxr7ZIMQXEKKEK7V4UXKS0+/
fDsiG/cXidhzt8UbTL9vqXqxM2+IDImyO+FAc/tkBG55LmzxPto1Nq0WbnZzRM/w
Tzrd0I/8NlevxtFbphg4evlHjFNI7+GrqR87ViEwuAJJ9Je5QQjct5YJfFRWiZ5C
MQIDAQAB
-----END PUBLIC KEY-----
)"};
  constexpr auto kText = std::string_view{
      "wx2421b1c4370ec43b\n1554208460\n593BEC0C930BF1AFEB40B4A08C8FB242\n"
      "prepay_id=wx201410272009395522657a690389285100\n"};
  constexpr auto kSignature = std::string_view{
      "mI35pfNEQV6777ke/1T+LJLQDNTm7yeoUJH+j/adPGhmCCi0PbgkvYQTRcXH0uibcLVtvFLdGLpmoYO9FV6lBBsTAjuh"
      "h5YOvQi0e2g3e0yytitiNET9FEuqM0pjnKfRW4K6LIZDdbWJv9KhZUx3DrJa5TL7OJ7VdADVivxVySIlPVKjGwuCXzuX"
      "SJes0UcILgWQUMyha5/3nYofuHtS7r+KYyMuxD+oJ9VM1Qdxk4UIG59CP5Y3wtYIFybyF3bdu1caHTRRX+DLyMXyYA/I"
      "rTmiW01c4RPjpHBX5Dk1sZyY1zVsWNsvMHr2e1NTWtBxKJ+qk5N61J7caYoepHFaxw=="};
  EXPECT_TRUE(key.holds(kText, kSignature));
  EXPECT_FALSE(key.holds(kText.substr(1), kSignature));
  EXPECT_FALSE(key.holds(kText, kSignature.substr(4)));
  EXPECT_FALSE(key.holds(kText, ""));
}

TEST(rsa_signature, holds_for_its_text_and_key_only) {
  auto const keys = emulators::make_keys();
  auto const others = emulators::make_keys();
  auto const signature = signing_key{keys.secret}.sign("给我钱");
  EXPECT_TRUE(checking_key{keys.open}.holds("给我钱", signature));
  EXPECT_FALSE(checking_key{others.open}.holds("给我钱", signature));
  EXPECT_FALSE(checking_key{keys.open}.holds("给我", signature));
  auto const certificate = emulators::make_certificate(keys, 0xAB12);
  EXPECT_TRUE(checking_key{certificate.pem}.holds("给我钱", signature));
  EXPECT_EQ(checking_key{certificate.pem}.serial(), "AB12");
}

TEST(rsa_key, is_refused_when_it_is_none) {
  EXPECT_THROW(signing_key{"nonsense"}, std::runtime_error);
  EXPECT_THROW(checking_key{"-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----"},
               std::runtime_error);
  EXPECT_THROW(signing_key{emulators::make_keys(512).open}, std::runtime_error);
}

// The key, nonce and result that WeChat Pay's own Java library is tested with.
TEST(wechat_cipher, opens_what_wechat_pay_sealed) {
  constexpr auto kKey = "a7cde1ZJB1kG2e7VfTs3jQzaWizur8Gb";
  auto sealed = boost::json::object{{"algorithm", "AEAD_AES_256_GCM"},
                                    {"ciphertext", "ulwSiIajGClcvcOYvOQ7+l+0PAbzzwI="},
                                    {"associated_data", "associatedData"},
                                    {"nonce", "uluk4a9R25RW"}};
  EXPECT_EQ(open_resource(kKey, sealed), "message");
  EXPECT_FALSE(open_resource("a7cde1ZJB1kG2e7VfTs3jQzaWizur8Ga", sealed));
  EXPECT_FALSE(open_resource("short", sealed));
  sealed["associated_data"] = "another";
  EXPECT_FALSE(open_resource(kKey, sealed));
  EXPECT_FALSE(open_resource(kKey, {}));
}

TEST(yuan, are_read_exactly_or_not_at_all) {
  struct row {
    char const* text;
    std::optional<std::int64_t> fen;
  };
  for (auto const& [text, fen] : std::array<row, 15>{{{"553.50", 55'350},
                                                      {"0.01", 1},
                                                      {"88", 8'800},
                                                      {"88.8", 8'880},
                                                      {"0.1", 10},
                                                      {"553.505", {}},
                                                      {"-1.00", {}},
                                                      {"+1.00", {}},
                                                      {"1e3", {}},
                                                      {"1.", {}},
                                                      {".50", {}},
                                                      {"", {}},
                                                      {" 1.00", {}},
                                                      {"1,000.00", {}},
                                                      {"99999999999999999999.00", {}}}}) {
    auto const read = from_yuan(text);
    EXPECT_EQ(read.has_value(), fen.has_value()) << text;
    if (read && fen) {
      EXPECT_EQ(count(*read), *fen) << text;
    }
  }
  EXPECT_EQ(to_yuan(minor_units{55'305}), "553.05");
  EXPECT_EQ(to_yuan(minor_units{7}), "0.07");
}

TEST(form, comes_back_as_it_was) {
  auto const text = to_form({{"a", "1 + 1 = 2"}, {"名", "车票&更多"}, {"empty", ""}});
  auto const read = from_form(text);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->at("a"), "1 + 1 = 2");
  EXPECT_EQ(read->at("名"), "车票&更多");
  EXPECT_EQ(read->at("empty"), "");
  EXPECT_EQ(from_form("a=1+2")->at("a"), "1 2");
}

TEST(form, is_refused_when_two_could_read_it_differently) {
  EXPECT_FALSE(from_form("a=1&a=2"));
  EXPECT_FALSE(from_form("a=%4"));
  EXPECT_FALSE(from_form("a=%zz"));
}

TEST(alipay_answer, has_its_signed_part_found_as_it_stands) {
  EXPECT_EQ(alipay_signed_part(R"({"sign":"x","a_response":{"t":"}\"{","o":{"n":1}},"b":{}})",
                               "a_response"),
            R"({"t":"}\"{","o":{"n":1}})");
  EXPECT_EQ(alipay_signed_part(R"({"a_response":{"t":"1")", "a_response"), "");
  EXPECT_EQ(alipay_signed_part(R"({"b_response":{}})", "a_response"), "");
}

TEST(stripe_signature, is_good_for_five_minutes) {
  auto const at = instant{seconds{1'800'000'000}};
  auto const good = std::string{"t=1800000000,v1="} +
                    "77b7eef0d31630eb2979f9c5a7773983688ccf849f9d5a79d0a01c0a8bbaffa0";
  EXPECT_TRUE(stripe_signature_holds(good, "{}", "whsec", at));
  EXPECT_TRUE(stripe_signature_holds(good, "{}", "whsec", at + seconds{300}));
  EXPECT_FALSE(stripe_signature_holds(good, "{}", "whsec", at + seconds{301}));
  EXPECT_FALSE(stripe_signature_holds(good, "{}", "whsec", at - seconds{301}));
  EXPECT_FALSE(stripe_signature_holds(good, "{ }", "whsec", at));
  EXPECT_FALSE(stripe_signature_holds(good, "{}", "other", at));
  EXPECT_FALSE(stripe_signature_holds(good + ",t=1", "{}", "whsec", at));
  for (auto const* none : {"", "t=", "t=1800000000", "v1=", "t=1800000000,v1=", "t=x,v1=y"}) {
    EXPECT_FALSE(stripe_signature_holds(none, "{}", "whsec", at)) << none;
  }
}

constexpr auto kOurs = "0123456789abcdef0123456789abcdef";

// Rows as WeChat Pay writes them; only ours are of interest.
TEST(wechat_bill, is_read_by_its_columns) {
  auto const row = [](std::string const& state, std::string const& refund, std::string const& paid,
                      std::string const& back) {
    return "`2026-11-22 08:00:00,`wx1,`19,`0,`,`4200001,`" + std::string{kOurs} +
           ",`openid,`NATIVE,`" + state + ",`OTHERS,`CNY,`0.00,`0.00,`50001,`" + refund +
           ",`0.00,`0.00,`,`,`name,`,`0.00,`0.60%,`" + paid + ",`" + back + ",`\r\n";
  };
  auto const lines = wechat_bill_lines(
      "交易时间,公众账号ID\r\n" + row("SUCCESS", "0", "12.00", "0.00") +
      row("REFUND", std::string{kOurs} + "-2", "0.00", "3.50") +
      row("REFUND", "x", "0.00", "1.00") + "总交易单数,应结订单总金额\r\n`2,`12.00\r\n");
  ASSERT_EQ(lines.size(), 3U);
  EXPECT_EQ(lines[0].amount, minor_units{1'200});
  EXPECT_EQ(lines[0].payout, 0U);
  EXPECT_EQ(lines[0].reference, "4200001");
  EXPECT_EQ(lines[1].amount, minor_units{350});
  EXPECT_EQ(lines[1].payout, 2U);
  EXPECT_NE(lines[2].payout, 0U) << "a refund that we did not ask for is no money that came in";
}

TEST(comparison, finds_what_is_missing_on_either_side) {
  auto const one = *parse_payment_id(kOurs);
  auto const two = payment_id{.high = one.high + 1, .low = 1};
  auto const line = [](payment_id of, std::uint32_t payout, std::int64_t amount) {
    return bill_line{.payment = of,
                     .payout = payout,
                     .amount = minor_units{amount},
                     .money = {},
                     .reference = {}};
  };
  auto const found = differences({line(one, 0, 5), line(one, 1, 5), line(two, 0, 7)},
                                 {line(two, 0, 8), line(two, 1, 8), line(one, 0, 5)});
  ASSERT_EQ(found.size(), 3U);
  using kind = difference::kind;
  EXPECT_EQ(found[0].is, kind::only_here);
  EXPECT_EQ(found[0].ours.payout, 1U);
  EXPECT_EQ(found[1].is, kind::another_amount);
  EXPECT_EQ(found[2].is, kind::only_there);
  EXPECT_TRUE(differences({}, {}).empty());
}

}  // namespace
}  // namespace chepiao::payment
