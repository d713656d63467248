#include "identity/oidc/sign_on.h"

#include <map>
#include <optional>

#include <gtest/gtest.h>

#include "identity/accounts/refusals.h"
#include "platform/base/clock.h"
#include "test/identity/oidc/provider_process.h"
#include "test/support/seeded_rng.h"

// Against a certified provider that runs beside the test.

namespace chepiao::oidc {
namespace {

// The provider's clock is the machine's; this one can run ahead of it.
class shifted_clock final : public clock {
 public:
  instant now() const override { return system_clock{}.now() + ahead; }
  milliseconds ahead{0};
};

std::string value_in(std::string const& url, std::string const& name) {
  auto const at = url.find(name + "=") + name.size() + 1;
  return url.substr(at, url.find('&', at) - at);
}

// A provider takes seconds to start, so the tests share one for each algorithm.
test::provider_process const& provider_for(algorithm signing) {
  static auto providers = std::map<algorithm, test::provider_process>{};
  return providers.try_emplace(signing, std::string{text_of(signing)}.c_str()).first->second;
}

class at_a_provider : public ::testing::TestWithParam<algorithm> {
 protected:
  static settings with(std::string issuer) {
    return {.title_zh = "员工登录",
            .title_en = "Staff",
            .issuer = std::move(issuer),
            .client_id = "chepiao",
            .client_secret = "a secret: 100% + more",
            .redirect_uri = "https://tickets.example.com/sign-in/provider",
            .signed_with = GetParam(),
            .scope = "openid profile email groups",
            .role_claim = "groups",
            .roles = {}};
  }
  sign_on::beginning begin() {
    auto out = std::optional<result<sign_on::beginning>>{};
    on_.begin([&](auto begun) { out = std::move(begun); });
    return out.value().value();
  }
  sign_on::return_ticket go(std::string const& user = "wei") {
    auto const begun = begin();
    auto const back = provider_.sign_in(user, begun.url);
    return {
        .state = value_in(back, "state"), .code = value_in(back, "code"), .secret = begun.secret};
  }
  result<claims> finish(sign_on::return_ticket ticket) {
    auto out = std::optional<result<claims>>{};
    on_.finish(std::move(ticket), [&](auto who) { out = std::move(who); });
    return out.value();
  }
  refusal_id why_not(sign_on::return_ticket ticket) {
    return finish(std::move(ticket)).error().code;
  }

  test::provider_process const& provider_ = provider_for(GetParam());
  test::local_caller caller_;
  shifted_clock time_;
  test::seeded_rng chance_{3};
  service_failures failures_{time_};
  sign_on on_{with(provider_.issuer()), caller_, time_, chance_, failures_};
};

INSTANTIATE_TEST_SUITE_P(signing,
                         at_a_provider,
                         ::testing::Values(algorithm::rs256, algorithm::es256),
                         [](auto const& one) { return std::string{text_of(one.param)}; });

TEST_P(at_a_provider, finds_out_who_somebody_is) {
  auto const who = finish(go()).value();
  EXPECT_EQ(who.subject, "wei");
  EXPECT_EQ(who.username, "wei");
  EXPECT_EQ(who.email, "wei@example.com");
  EXPECT_EQ(who.groups, (std::vector<std::string>{"gates", "choir"}));
  EXPECT_EQ(finish(go("maria")).value().email, "") << "it was never confirmed";
}

TEST_P(at_a_provider, asks_for_facts_and_keys_once) {
  finish(go()).value();
  EXPECT_EQ(caller_.calls, 3);
  finish(go()).value();
  EXPECT_EQ(caller_.calls, 4) << "only the code is redeemed";
}

TEST_P(at_a_provider, takes_each_return_once_and_from_the_same_browser) {
  auto const ticket = go();
  finish(ticket).value();
  EXPECT_EQ(why_not(ticket), refusal_code::unknown_sign_in);
  auto stolen = go();
  stolen.secret = begin().secret;
  EXPECT_EQ(why_not(stolen), refusal_code::unknown_sign_in);
  auto made_up = go();
  made_up.state = std::string(43, 'A');
  EXPECT_EQ(why_not(made_up), refusal_code::unknown_sign_in);
  auto late = go();
  time_.ahead = std::chrono::minutes{10};
  EXPECT_EQ(why_not(late), refusal_code::unknown_sign_in);
}

// PKCE: a code that was caught elsewhere fits no other sign-in.
TEST_P(at_a_provider, cannot_be_given_somebody_elses_code) {
  auto mine = go();
  mine.code = go("maria").code;
  EXPECT_EQ(why_not(mine), refusal_code::code_invalid);
  auto wrong = go();
  wrong.code = "nothing";
  EXPECT_EQ(why_not(wrong), refusal_code::code_invalid);
}

TEST_P(at_a_provider, learns_new_keys_after_a_minute) {
  finish(go()).value();
  provider_.rotate_keys();
  EXPECT_EQ(why_not(go()), refusal_code::identity_provider_failed) << "asked just now";
  time_.ahead = std::chrono::seconds{61};
  EXPECT_TRUE(finish(go()));
}

TEST_P(at_a_provider, reads_the_keys_again_after_ten_minutes) {
  finish(go()).value();
  time_.ahead = std::chrono::minutes{10};
  caller_.calls = 0;
  finish(go()).value();
  EXPECT_EQ(caller_.calls, 2) << "the code and the keys";
}

TEST_P(at_a_provider, passes_the_check_with_the_right_secret_only) {
  auto outcome = std::optional<result<std::vector<std::string>>>{};
  on_.check([&](auto got) { outcome = std::move(got); });
  EXPECT_EQ(outcome.value().value(), std::vector<std::string>{});

  auto wrong = with(provider_.issuer());
  wrong.client_secret = "another";
  sign_on{wrong, caller_, time_, chance_, failures_}.check(
      [&](auto got) { outcome = std::move(got); });
  EXPECT_FALSE(outcome.value());
  EXPECT_EQ(failures_.entries().at(0).latest.reason, failure_reason::credentials);
}

TEST_P(at_a_provider, says_that_it_cannot_be_reached) {
  auto const ticket = go();
  caller_.is_reachable = false;
  EXPECT_EQ(why_not(ticket), refusal_code::identity_provider_failed);
}

}  // namespace
}  // namespace chepiao::oidc
