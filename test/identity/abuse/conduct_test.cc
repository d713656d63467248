#include "identity/abuse/conduct.h"

#include <gtest/gtest.h>

#include "test/support/manual_clock.h"

namespace chepiao::test {
namespace {

class account_conduct : public testing::Test {
 protected:
  risk_verdict now() const { return mine.verdict(rules, time.now()); }
  void wait(milliseconds by) { time.advance(by); }
  void order_at_once() {
    mine.signed_in(time.now());
    mine.looked(rules, time.now());
    wait(milliseconds{100});
    mine.ordered(rules, time.now());
  }

  risk_rules rules;
  conduct mine;
  manual_clock time;
};

TEST_F(account_conduct, of_a_stranger_is_good) {
  EXPECT_EQ(now(), risk_verdict{});
  EXPECT_EQ(mine.worth(time.now()), 0);
}

TEST_F(account_conduct, with_an_order_ready_at_sign_in_is_good) {
  mine.signed_in(time.now());
  wait(seconds{1});
  mine.ordered(rules, time.now());
  EXPECT_EQ(now().grade, risk_grade::served);
}

TEST_F(account_conduct, that_signs_in_looks_and_orders_in_an_instant_is_challenged) {
  order_at_once();
  EXPECT_EQ(now().grade, risk_grade::challenged);
}

TEST_F(account_conduct, gets_worse_with_each_reason_and_says_the_heaviest) {
  order_at_once();
  order_at_once();
  EXPECT_EQ(now().grade, risk_grade::delayed);
  EXPECT_EQ(now().why, risk_reason::instant_order);
  for (auto i = 0; i < 6; ++i) mine.returned(rules, time.now());
  EXPECT_EQ(now().grade, risk_grade::refused);
}

TEST_F(account_conduct, no_reason_alone_gets_anybody_refused) {
  for (auto i = std::size_t{0}; i < kRiskReasons; ++i) {
    auto one = conduct{};
    for (auto n = 0; n < 1'000; ++n) one.blame(rules, static_cast<risk_reason>(i), time.now());
    EXPECT_LT(one.verdict(rules, time.now()).grade, risk_grade::delayed)
        << name_of(static_cast<risk_reason>(i));
  }
}

TEST_F(account_conduct, is_forgiven_when_it_says_so) {
  for (auto i = 0; i < 8; ++i) {
    order_at_once();
    mine.returned(rules, time.now());
  }
  auto before = now();
  EXPECT_EQ(before.grade, risk_grade::refused);
  while (before.grade != risk_grade::served) {
    auto const until = before.until;
    EXPECT_GT(until, time.now());
    time.set(until - milliseconds{1});
    EXPECT_EQ(now().grade, before.grade);
    time.set(until);
    auto const after = now();
    EXPECT_LT(after.grade, before.grade);
    before = after;
  }
  wait(std::chrono::hours{12});
  EXPECT_EQ(now().points, 0);
}

TEST_F(account_conduct, at_even_intervals_is_a_programs) {
  for (auto i = 0; i < 30; ++i) {
    wait(milliseconds{1'000 + i % 7});
    mine.looked(rules, time.now());
  }
  EXPECT_EQ(now().why, risk_reason::even_pace);
  auto person = conduct{};
  for (auto i = 0; i < 300; ++i) {  // each page asks three things at once
    wait(milliseconds{1'000 + 137 * (i * i % 11)});
    for (auto part = 0; part < 3; ++part) {
      wait(milliseconds{20});
      person.looked(rules, time.now());
    }
  }
  EXPECT_EQ(person.verdict(rules, time.now()).points, 0);
}

TEST_F(account_conduct, who_buys_may_let_some_go) {
  for (auto i = 0; i < 10; ++i) {
    mine.kept(rules, time.now());
    mine.returned(rules, time.now());
  }
  EXPECT_EQ(now().points, 0);
}

TEST_F(account_conduct, a_solved_challenge_lifts_only_the_challenge) {
  rules.proof_lasts = seconds{60};
  order_at_once();
  ASSERT_EQ(now().grade, risk_grade::challenged);
  mine.solved(rules, time.now());
  EXPECT_EQ(now().grade, risk_grade::served);
  wait(rules.proof_lasts);
  EXPECT_EQ(now().grade, risk_grade::challenged);
  mine.solved(rules, time.now());
  order_at_once();
  order_at_once();
  EXPECT_GE(now().grade, risk_grade::delayed);
}

TEST_F(account_conduct, staff_may_excuse) {
  order_at_once();
  order_at_once();
  mine.excuse(time.now() + std::chrono::hours{1});
  order_at_once();
  order_at_once();
  EXPECT_EQ(now().grade, risk_grade::served);
  EXPECT_GT(mine.worth(time.now()), conduct{}.worth(time.now()));
  wait(std::chrono::hours{1});
  order_at_once();
  order_at_once();
  EXPECT_GE(now().grade, risk_grade::challenged);
}

}  // namespace
}  // namespace chepiao::test
