#include "agency/directory/config_desk.h"

#include <chrono>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/text/base64url.h"
#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using std::chrono::hours;
using ::testing::MatchesRegex;
using ::testing::SizeIs;
using ::testing::StartsWith;
using namespace test;

editor li() {
  return {.who = kLi, .over = {}};
}

class an_api_config : public ::testing::Test {
 protected:
  signing::credential credential() { return all_->configs.find(made_.api_key).value().credential; }

  agencies all_;
  config_desk::added made_ = all_->configs.add(kLi, {.name = "till"}, li()).value();
};

TEST_F(an_api_config, is_found_by_its_key) {
  all_.open_again();
  auto const known = all_->configs.find(made_.api_key).value();
  EXPECT_EQ(known.config, made_.number);
  EXPECT_EQ(known.user, kLi);
  EXPECT_EQ(known.credential.username, "li-ming");
  EXPECT_EQ(known.credential.secret, made_.secret);
  EXPECT_EQ(known.credential.previous_secret, "");
  EXPECT_EQ(known.credential.weakest, signing::tier::hmac);
  EXPECT_TRUE(known.credential.is_enabled);
  EXPECT_FALSE(all_->configs.find(made_.api_key + "x"));
  EXPECT_FALSE(all_->configs.find(""));
}

TEST_F(an_api_config, shows_its_secrets_once) {
  EXPECT_THAT(made_.api_key, MatchesRegex("ak_[A-Za-z0-9]{24}"));
  EXPECT_THAT(made_.secret, MatchesRegex("sk_[A-Za-z0-9_-]{43}"));
  ASSERT_THAT(made_.callback_secret, StartsWith("whsec_"));
  EXPECT_THAT(from_base64(made_.callback_secret.substr(6)).value(), SizeIs(32));
  auto const now = all_->now();
  EXPECT_EQ(now->configs->find(made_.number)->key_prefix, made_.api_key.substr(0, 8));
  EXPECT_EQ(made_.what.text().find(made_.secret), std::string::npos);
}

TEST_F(an_api_config, takes_the_old_secret_for_a_while) {
  auto const second =
      all_->configs.renew_secret(made_.number, old_secret::lasts_a_while, li()).value().text;
  EXPECT_EQ(credential().secret, second);
  EXPECT_EQ(credential().previous_secret, made_.secret);
  all_.time.advance(hours{24});
  EXPECT_EQ(credential().previous_secret, "");
  auto const third =
      all_->configs.renew_secret(made_.number, old_secret::ends_now, li()).value().text;
  EXPECT_EQ(credential().secret, third);
  EXPECT_EQ(credential().previous_secret, "");
}

TEST_F(an_api_config, signs_callbacks_with_both_secrets_meanwhile) {
  auto const second =
      all_->configs.renew_callback_secret(made_.number, old_secret::lasts_a_while, li())
          .value()
          .text;
  auto const secrets = all_->configs.callbacks_of(made_.number).value();
  EXPECT_THAT(secrets.webhook, ::testing::ElementsAre(second, made_.callback_secret));
  EXPECT_EQ(secrets.secret, made_.secret);
}

TEST_F(an_api_config, may_use_md5_only_where_the_operator_lets_it_in) {
  auto old_style = api_config_details{.name = "old till",
                                      .tier = signing::tier::md5,
                                      .style = signing::sign_style::top,
                                      .may_omit_time = true};
  all_->configs.update(made_.number, old_style, li()).value();
  EXPECT_EQ(credential().weakest, signing::tier::hmac);
  all_->settings.set(setting::md5_allowed, {}, "true", chief()).value();
  EXPECT_EQ(credential().weakest, signing::tier::md5);
  EXPECT_EQ(credential().style, signing::sign_style::top);

  old_style.tier = signing::tier::hmac;
  EXPECT_EQ(why_not(all_->configs.update(made_.number, old_style, li())), "invalid_field style");
  old_style.style = signing::sign_style::kv_key;
  EXPECT_EQ(why_not(all_->configs.update(made_.number, old_style, li())),
            "invalid_field may_omit_time");
}

TEST_F(an_api_config, is_worth_nothing_when_it_or_its_user_is_disabled) {
  all_->configs.update(made_.number, {.name = "till", .is_enabled = false}, li()).value();
  EXPECT_FALSE(credential().is_enabled);
  all_->configs.update(made_.number, {.name = "till"}, li()).value();
  EXPECT_TRUE(credential().is_enabled);
  auto user = agencies::li();
  user.status = member_status::disabled;
  all_->members.put(user, anna()).value();
  EXPECT_FALSE(credential().is_enabled);
}

TEST_F(an_api_config, belongs_to_its_user_and_who_administers_them) {
  EXPECT_EQ(why_not(all_->configs.update(made_.number, {.name = "x"}, anna())), "");
  EXPECT_EQ(why_not(all_->configs.update(made_.number, {.name = "x"}, bo())), "not_found");
  EXPECT_EQ(why_not(all_->configs.drop(made_.number, bo())), "not_found");
  EXPECT_EQ(why_not(all_->configs.renew_secret(made_.number, old_secret::ends_now, bo())),
            "not_found");
  EXPECT_EQ(why_not(all_->configs.add(kLi, {.name = "x"}, bo())), "unknown_account user");
  all_->configs.drop(made_.number, li()).value();
  EXPECT_FALSE(all_->configs.find(made_.api_key));
  EXPECT_GT(all_->configs.add(kLi, {.name = "x"}, li()).value().number, made_.number)
      << "a new number";
}

TEST_F(an_api_config, is_one_of_a_few) {
  for (auto i = std::size_t{1}; i < 20; ++i) {
    all_->configs.add(kLi, {.name = "x"}, li()).value();
  }
  EXPECT_EQ(why_not(all_->configs.add(kLi, {.name = "x"}, li())), "invalid_field user");
}

TEST_F(an_api_config, knows_when_it_was_used) {
  EXPECT_FALSE(all_->watch.last_use_of(made_.number));
  all_->watch.used(made_.number, all_.time.now());
  all_.open_again();
  EXPECT_EQ(all_->watch.last_use_of(made_.number), all_.time.now());
  all_->watch.used(made_.number, all_.time.now());
  all_->configs.drop(made_.number, li()).value();
  all_->watch.write_down().value();
  EXPECT_FALSE(all_->watch.last_use_of(made_.number));
}

}  // namespace
}  // namespace chepiao::offices
