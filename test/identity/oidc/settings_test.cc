#include "identity/oidc/settings.h"

#include <fstream>
#include <stdexcept>

#include <gtest/gtest.h>

#include "test/support/temporary_folder.h"

namespace chepiao::oidc {
namespace {

constexpr auto kNeeded = R"(title_zh = "员工登录"
title_en = "Staff sign-in"
issuer = "https://id.example.com"
client_id = "chepiao"
redirect_uri = "https://tickets.example.com/sign-in/provider"
)";

settings loaded(std::string const& more) {
  auto const folder = test::temporary_folder{};
  auto const file = folder.path() / "sign-on.toml";
  std::ofstream{file} << kNeeded << more;
  return settings::load(file);
}

std::string flaw_of(std::string const& more) {
  try {
    loaded(more);
    return {};
  } catch (std::runtime_error const& e) {
    auto const text = std::string{e.what()};
    return text.substr(text.find("toml: ") + 6);
  }
}

TEST(settings, are_read_from_a_file) {
  auto const s = loaded(
      "signed_with = \"ES256\"\nmay_sign_up = true\nrole_claim = \"groups\"\n"
      "[roles]\ngates = \"gate\"\n");
  EXPECT_EQ(s.issuer, "https://id.example.com");
  EXPECT_EQ(s.signed_with, algorithm::es256);
  EXPECT_TRUE(s.may_sign_up);
  EXPECT_EQ(s.roles.at("gates"), "gate");
  EXPECT_EQ(loaded("").scope, "openid profile email");
}

TEST(settings, say_what_is_wrong_with_them) {
  EXPECT_EQ(flaw_of("signed_with = \"none\""), "signed_with is neither RS256 nor ES256");
  EXPECT_EQ(flaw_of("may_signup = true"),
            R"(line 6: unknown name may_signup; did you mean "may_sign_up"?)");
  EXPECT_EQ(flaw_of("scope = ").substr(0, 7), "line 6:");
}

}  // namespace
}  // namespace chepiao::oidc
