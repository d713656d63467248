#include "identity/accounts/email_address.h"

#include <gtest/gtest.h>

#include "identity/accounts/field_reasons.h"

namespace chepiao::email_address_tests {
namespace {

TEST(email_address, keeps_real_addresses) {
  for (auto const* address : {"Li.Na+rail@Example.ORG", "o'neil@mail.example.co.uk", "1@163.com",
                              "a@ab--c.example", "a@xn--fsqu00a.xn--fiqs8s"}) {
    EXPECT_EQ(normal_email(address), address);
  }
}

TEST(email_address, is_converted_to_ascii) {
  EXPECT_EQ(normal_email(" ｌｉｎａ＠example。org\u200B\n"), "lina@example.org");
  EXPECT_EQ(normal_email("lina@bücher.example"), "lina@xn--bcher-kva.example");
}

TEST(email_address, is_refused_with_the_reason) {
  using namespace field_reason;
  auto const expect = [](refusal_row const& reason, std::vector<std::string> const& addresses) {
    for (auto const& typed : addresses) {
      EXPECT_EQ(normal_email(typed), refuse_field(reason, "email")) << typed;
    }
  };
  expect(email_missing, {"", " "});
  expect(email_at_sign, {"example.org", "a@@example.org"});
  expect(email_space, {"li na@example.org", "Li <li@example.org>"});
  expect(email_comma, {"a@example,org", "a@example，org"});
  expect(email_domain,
         {"a@", "a@example", "a@example.", "a@.org", "a@example..org", "a@-x.org", "a@x_y.org",
          "a@example.c", "a@192.0.2.10", "a@example.org>", "a@\xFF.org"});
  expect(email_local_part, {"@example.org", ".a@example.org", "a.@example.org", "a..b@example.org",
                            "mailto:a@example.org", "a\nb@example.org", "张三@example.org"});
  expect(email_too_long, {std::string(65, 'a') + "@example.org", std::string(255, 'a')});
  EXPECT_EQ(email_comma.wire_code, "invalid_field");
}

}  // namespace
}  // namespace chepiao::email_address_tests
