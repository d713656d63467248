#include "identity/accounts/second_factors.h"

#include <atomic>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "test/identity/accounts/people.h"

namespace chepiao {
namespace {

using test::people;

class authenticator : public ::testing::Test {
 protected:
  authenticator() { who_.time.advance(std::chrono::hours{1}); }

  // What it shows now.
  std::string shown() const { return totp_code(secret_, totp_step(who_.time.now())); }
  result<std::vector<std::string>> enrol(totp_secret secret,
                                         std::string code,
                                         std::string present = {}) {
    auto const asking = who_->sessions().find(here_.token).value();
    return people::answer_of<std::vector<std::string>>([&](auto answer) {
      who_->factors().enrol(
          asking, {.secret = secret, .code = std::move(code), .present = std::move(present)},
          std::move(answer));
    });
  }
  result<void> remove(std::string code) {
    return people::answer_of<void>(
        [&](auto answer) { who_->factors().remove(account_, std::move(code), std::move(answer)); });
  }
  result<session> sign_in(std::string code, std::string peer = "192.0.2.1") {
    return people::answer_of<session>([&](auto answer) {
      who_->sign_in({"wei", "correct horse", std::move(code)}, {std::move(peer)}, false,
                    std::move(answer));
    });
  }

  people who_;
  account_id account_ = who_.sign_up("wei").value();
  session here_ = who_.sign_in("wei").value();
  totp_secret secret_ = who_->factors().new_secret();
};

TEST_F(authenticator, is_asked_for_from_then_on) {
  auto const elsewhere = who_.sign_in("wei").value();
  ASSERT_TRUE(enrol(secret_, shown()));
  EXPECT_TRUE(who_->factors().has(account_));
  EXPECT_TRUE(who_->account_of(here_.token));
  EXPECT_FALSE(who_->account_of(elsewhere.token)) << "opened without";
  EXPECT_EQ(sign_in("").error().code, refusal_code::second_factor_required);
  who_.time.advance(seconds{30});
  EXPECT_TRUE(sign_in(shown()));
  who_.open_again();
  EXPECT_TRUE(who_->factors().has(account_));
  EXPECT_EQ(sign_in("").error().code, refusal_code::second_factor_required);
}

TEST_F(authenticator, must_work_before_it_counts) {
  EXPECT_EQ(enrol(secret_, "000000").error().code, refusal_code::code_invalid);
  EXPECT_FALSE(who_->factors().has(account_));
  EXPECT_TRUE(sign_in(""));
}

TEST_F(authenticator, shows_codes_that_are_good_once) {
  ASSERT_TRUE(enrol(secret_, shown()));
  EXPECT_EQ(sign_in(shown()).error().code, refusal_code::code_invalid) << "it was shown before";
  who_.time.advance(seconds{30});
  auto const code = shown();
  auto let_in = std::atomic<int>{0};
  {
    auto thieves = std::vector<std::jthread>{};
    for (auto i = 0; i < 4; ++i) {
      thieves.emplace_back([&] { let_in += sign_in(code) ? 1 : 0; });
    }
  }
  EXPECT_EQ(let_in, 1);
  who_.open_again();
  EXPECT_FALSE(sign_in(code));
}

TEST_F(authenticator, cannot_be_guessed_from_many_places) {
  ASSERT_TRUE(enrol(secret_, shown()));
  who_.time.advance(seconds{30});
  auto wrong = shown();
  wrong[0] = wrong[0] == '9' ? '0' : static_cast<char>(wrong[0] + 1);
  for (auto i = 0; i < 5; ++i) {
    EXPECT_EQ(sign_in(wrong, "198.51.100." + std::to_string(i)).error().code,
              refusal_code::code_invalid);
  }
  EXPECT_EQ(sign_in(wrong, "198.51.100.99").error().code, refusal_code::too_many_attempts);
  who_.time.advance(seconds{30});
  EXPECT_TRUE(sign_in(shown()));
}

TEST_F(authenticator, that_is_lost_is_replaced_by_paper) {
  auto const codes = enrol(secret_, shown()).value();
  ASSERT_EQ(codes.size(), 10U);
  EXPECT_TRUE(sign_in(codes[3]));
  EXPECT_FALSE(sign_in(codes[3])) << "good once";
  auto typed = codes[4];
  typed.erase(5, 1);
  typed[0] = static_cast<char>(typed[0] | 0x20);
  EXPECT_TRUE(sign_in(typed));
  EXPECT_TRUE(remove(codes[5]));
  EXPECT_TRUE(sign_in(""));
}

TEST_F(authenticator, is_replaced_by_who_has_it) {
  auto const codes = enrol(secret_, shown()).value();
  auto const next = who_->factors().new_secret();
  auto const code = totp_code(next, totp_step(who_.time.now()));
  EXPECT_EQ(enrol(next, code).error().code, refusal_code::second_factor_required);
  EXPECT_EQ(enrol(next, code, "000000").error().code, refusal_code::code_invalid);
  who_.time.advance(seconds{30});
  auto const present = shown();
  ASSERT_TRUE(enrol(next, totp_code(next, totp_step(who_.time.now())), present));
  who_.time.advance(seconds{30});
  EXPECT_FALSE(sign_in(shown()));
  EXPECT_FALSE(sign_in(codes[0])) << "the paper of the old one";
  EXPECT_TRUE(sign_in(totp_code(next, totp_step(who_.time.now()))));
}

TEST_F(authenticator, is_given_up_by_who_has_it) {
  ASSERT_TRUE(enrol(secret_, shown()));
  EXPECT_EQ(remove("000000").error().code, refusal_code::code_invalid);
  EXPECT_EQ(remove("").error().code, refusal_code::second_factor_required);
  who_.time.advance(seconds{30});
  EXPECT_TRUE(remove(shown()));
  EXPECT_FALSE(who_->factors().has(account_));
  EXPECT_TRUE(sign_in(""));
}

}  // namespace
}  // namespace chepiao
