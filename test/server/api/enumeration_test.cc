#include <algorithm>
#include <regex>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// What strangers are told must not depend on who has an account. How long it takes: see
// identity's tests of what is hashed and written for nobody.

namespace chepiao::test::enumeration_tests {
namespace {

// An answer as text, but for what is drawn by lot each time.
std::string told(http_response const& answer) {
  auto out = std::to_string(answer.status) + "\n";
  for (auto const& [name, value] : answer.headers) {
    out += name + ": " + (name == "date" || name == "x-request-id" ? "..." : value) + "\n";
  }
  return out + std::regex_replace(answer.body, std::regex{R"("receipt":"[\w-]{43}")"}, "a receipt");
}

struct question {
  std::string name;
  std::string path;
  std::string about_wei;
  std::string about_nobody;
};

class stranger : public testing::Test {
 protected:
  stranger() { world.sign_up("wei"); }

  http_response ask(std::string const& path, std::string const& body) const {
    return world.connect().post(path, body);
  }
  std::string receipt_for(std::string const& name) const {
    return text_at(ask("/api/v1/password-recoveries", R"({"account":")" + name + R"("})"),
                   "/receipt");
  }

  shop world;
};

TEST_F(stranger, is_told_the_same_whether_or_not_there_is_an_account) {
  auto const reset = [&](std::string const& name, std::string const& password) {
    return R"({"receipt":")" + receipt_for(name) + R"(","code":"0000000","password":")" + password +
           R"("})";
  };
  auto const questions = std::vector<question>{
      {"a wrong password", "/api/v1/sessions", R"({"username":"wei","password":"wrong horse"})",
       R"({"username":"nil","password":"wrong horse"})"},
      {"a wrong password for long", "/api/v1/sessions",
       R"({"username":"wei","password":"wrong horse","renewable":true})",
       R"({"username":"nil","password":"wrong horse","renewable":true})"},
      {"a code without the password", "/api/v1/sessions",
       R"({"username":"wei","password":"wrong horse","code":"000000"})",
       R"({"username":"nil","password":"wrong horse","code":"000000"})"},
      {"a password that is far too long", "/api/v1/sessions",
       R"({"username":"wei","password":")" + std::string(1'000, 'x') + R"("})",
       R"({"username":"nil","password":")" + std::string(1'000, 'x') + R"("})"},
      {"a letter to a name", "/api/v1/password-recoveries", R"({"account":"wei"})",
       R"({"account":"nil"})"},
      {"a letter to an address", "/api/v1/password-recoveries", R"({"account":"wei@example.com"})",
       R"({"account":"nil@example.com"})"},
      {"a wrong code", "/api/v1/password-resets", reset("wei", "a new horse"),
       reset("nil", "a new horse")},
      {"a wrong code and a short password", "/api/v1/password-resets", reset("wei", "short"),
       reset("nil", "short")},
  };
  for (auto const& each : questions) {
    EXPECT_EQ(told(ask(each.path, each.about_wei)), told(ask(each.path, each.about_nobody)))
        << each.name;
  }
}

// Limits count names, not accounts.
TEST_F(stranger, is_slowed_down_the_same) {
  for (auto attempt = 0; attempt < 12; ++attempt) {
    auto const of_wei =
        told(ask("/api/v1/sessions", R"({"username":"wei","password":"wrong horse"})"));
    auto const of_nobody =
        told(ask("/api/v1/sessions", R"({"username":"nil","password":"wrong horse"})"));
    EXPECT_EQ(of_wei, of_nobody) << attempt;
    EXPECT_EQ(told(ask("/api/v1/password-recoveries", R"({"account":"wei"})")).substr(0, 3),
              told(ask("/api/v1/password-recoveries", R"({"account":"nil"})")).substr(0, 3))
        << attempt;
  }
}

// Several people may share an address, so a new account tells nothing about others of it.
TEST_F(stranger, learns_no_address_by_signing_up) {
  auto const sign_up = [&](std::string const& name, std::string const& email) {
    return world.connect().post(
        "/api/v1/accounts",
        R"({"username":")" + name + R"(","password":"correct horse","email":")" + email + R"("})",
        {{"Idempotency-Key", name}});
  };
  EXPECT_EQ(sign_up("one", "wei@example.com").status, 201);
  EXPECT_EQ(sign_up("two", "new@example.com").status, 201);
}

}  // namespace
}  // namespace chepiao::test::enumeration_tests
