#include "identity/accounts/totp.h"

#include <string_view>
#include <utility>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

std::span<std::byte const> octets(std::string_view text) {
  return std::as_bytes(std::span{text});
}

constexpr auto kSecret = std::string_view{"12345678901234567890"};

// RFC 6238, appendix B, of which authenticators show the last six digits.
TEST(totp, gives_the_codes_of_the_standard) {
  for (auto const& [time, code] :
       std::initializer_list<std::pair<std::int64_t, char const*>>{{59, "287082"},
                                                                   {1'111'111'109, "081804"},
                                                                   {1'111'111'111, "050471"},
                                                                   {1'234'567'890, "005924"},
                                                                   {2'000'000'000, "279037"},
                                                                   {20'000'000'000, "353130"}}) {
    EXPECT_EQ(totp_code(octets(kSecret), totp_step(instant{seconds{time}})), code) << time;
  }
}

// RFC 4226, appendix D.
TEST(totp, counts_as_its_forerunner_does) {
  auto step = std::int64_t{0};
  for (auto const* code : {"755224", "287082", "359152", "969429", "338314", "254676", "287922",
                           "162583", "399871", "520489"}) {
    EXPECT_EQ(totp_code(octets(kSecret), step++), code);
  }
}

TEST(totp, takes_a_code_a_step_early_or_late_and_never_twice) {
  auto const secret = octets(kSecret);
  auto const now = instant{seconds{30'000}};
  auto const shown = [&](std::int64_t step, std::int64_t used) {
    return totp_match(secret, totp_code(secret, step), now, used);
  };
  EXPECT_EQ(shown(999, 0), 999);
  EXPECT_EQ(shown(1'000, 0), 1'000);
  EXPECT_EQ(shown(1'001, 0), 1'001);
  EXPECT_FALSE(shown(998, 0));
  EXPECT_FALSE(shown(1'002, 0));
  EXPECT_FALSE(shown(1'000, 1'000)) << "used";
  EXPECT_FALSE(shown(999, 1'000)) << "older than a used one";
  EXPECT_EQ(shown(1'001, 1'000), 1'001);
  EXPECT_FALSE(totp_match(secret, "", now, 0));
  EXPECT_FALSE(totp_match(secret, totp_code(secret, 1'000) + "0", now, 0));
}

// RFC 4648, section 10.
TEST(base32, is_written_as_the_standard_says) {
  EXPECT_EQ(to_base32(octets("")), "");
  EXPECT_EQ(to_base32(octets("f")), "MY");
  EXPECT_EQ(to_base32(octets("fo")), "MZXQ");
  EXPECT_EQ(to_base32(octets("foo")), "MZXW6");
  EXPECT_EQ(to_base32(octets("foob")), "MZXW6YQ");
  EXPECT_EQ(to_base32(octets("fooba")), "MZXW6YTB");
  EXPECT_EQ(to_base32(octets("foobar")), "MZXW6YTBOI");
}

TEST(base32, secret_is_read_as_it_was_written) {
  auto secret = totp_secret{};
  for (auto i = std::size_t{0}; i < secret.size(); ++i) {
    secret[i] = static_cast<std::byte>(i * 37);
  }
  EXPECT_EQ(read_totp_secret(to_base32(secret)), secret);
  EXPECT_FALSE(read_totp_secret(""));
  EXPECT_FALSE(read_totp_secret(to_base32(secret) + "A"));
  EXPECT_FALSE(read_totp_secret(std::string(32, '1')));
}

TEST(totp, uri_hides_nothing_in_names) {
  EXPECT_EQ(totp_uri(octets("foobar"), "A&B 铁路", "wei"),
            "otpauth://totp/A%26B%20%E9%93%81%E8%B7%AF:wei?secret=MZXW6YTBOI&issuer="
            "A%26B%20%E9%93%81%E8%B7%AF");
}

}  // namespace
}  // namespace chepiao
