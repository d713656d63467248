#include "server/connections/sections.h"

#include <gtest/gtest.h>

#include "platform/http_client/egress_rules.h"
#include "server/common/connection_refusals.h"

namespace chepiao::app::connections {
namespace {

section const& mail_section() {
  return section_of(section_id::mail);
}

field_values stored_mail() {
  return merge(mail_section(), {},
               {{"server", " smtp://mail.example "},
                {"from", "a@b.example"},
                {"password", " open sesame "}})
      .value();
}

TEST(go_live_sections, keep_what_is_left_out_and_clear_what_is_empty) {
  auto const kept = merge(mail_section(), stored_mail(), {{"from", "c@b.example"}}).value();
  EXPECT_EQ(kept.at("server"), "smtp://mail.example");
  EXPECT_EQ(kept.at("password"), " open sesame ");
  EXPECT_FALSE(
      merge(mail_section(), stored_mail(), {{"password", ""}}).value().contains("password"));
}

TEST(go_live_sections, ask_for_the_secret_again_when_its_recipient_may_change) {
  for (auto const& [name, value] : field_values{{"server", "smtp://mail.example:2525"},
                                                {"trusted_certificates", "another"},
                                                {"without_tls", "true"},
                                                {"oauth_token_url", "https://id.example"}}) {
    auto const kept = merge(mail_section(), stored_mail(), {{name, value}});
    ASSERT_FALSE(kept) << name;
    EXPECT_EQ(kept.error().why, refusal(refusal_code::secret_required, "password"));
    EXPECT_TRUE(merge(mail_section(), stored_mail(), {{name, value}, {"password", "new"}}));
  }
}

TEST(go_live_sections, take_plain_http_only_on_this_machine_and_no_line_break_in_a_key) {
  auto const accepts = [](char const* address, char const* key) {
    return merge(section_of(section_id::stripe), {},
                 {{"address", address}, {"secret_key", key}, {"webhook_secrets", "a\nb"}})
        .has_value();
  };
  EXPECT_TRUE(accepts("https://pay.example", "k"));
  EXPECT_TRUE(accepts("http://[::1]:12111", "k"));
  EXPECT_FALSE(accepts("http://pay.example", "k"));
  EXPECT_FALSE(accepts("http://127.0.0.1.pay.example", "k"));
  EXPECT_FALSE(accepts("https://pay.example", "first\nsecond"));
}

TEST(go_live_sections, mask_a_secret_that_the_service_quotes) {
  EXPECT_EQ(without_secrets("535 ' open sesame ' is wrong", mail_section(), stored_mail()),
            "535 '[redacted]' is wrong");
}

TEST(go_live_sections, may_name_private_addresses_that_other_users_may_not) {
  for (auto const* const each : {"127.0.0.1", "::1", "10.1.2.3"}) {
    EXPECT_TRUE(allows(outbound::administrator_rules(), ip_address_in(each).value())) << each;
    EXPECT_FALSE(allows(outbound::egress_rules{}, ip_address_in(each).value())) << each;
  }
  EXPECT_FALSE(allows(outbound::administrator_rules(), ip_address_in("fe80::1").value()));
}

}  // namespace
}  // namespace chepiao::app::connections
