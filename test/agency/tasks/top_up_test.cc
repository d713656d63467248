#include <gtest/gtest.h>

#include "agency/tasks/top_up_records.h"
#include "sales/command/refusals.h"
#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

class top_ups : public testing::Test {
 protected:
  static constexpr auto kAmount = minor_units{10'000};

  static payment_id id(std::uint64_t number) { return {.high = 1, .low = number}; }
  bool begin(std::uint64_t number) {
    auto const wanted =
        top_up{.id = id(number), .user = kAlice, .method = "alipay", .amount = kAmount};
    return told_by<std::optional<top_up>>(
               [&](auto done) { home_->top_ups().begin(wanted, std::move(done)); })
        .value()
        .has_value();
  }
  result<void> credit(std::uint64_t number, std::string const& reference = "t1") {
    return told_by<void>([&](auto done) {
      home_->top_ups().credit(id(number), kAmount, reference, std::move(done));
    });
  }
  result<void> close(std::uint64_t number) {
    return told_by<void>([&](auto done) { home_->top_ups().close(id(number), std::move(done)); });
  }
  top_up_state state_of(std::uint64_t number) { return home_->top_ups().find(id(number))->state; }
  bool is_credited_once() {
    return home_->money().balance(kAlice).cash == fine_units_of(kAmount, currency{});
  }

  // The service ends at that point of the credit's flush, and starts again.
  void crash_while_crediting(std::function<void()>& point) {
    home_.failures_expected = 1;
    point = [] { throw journal::append_failed{"the power is gone"}; };
    EXPECT_FALSE(credit(1));
    home_.close();
    home_.open();
  }

  house home_;
};

TEST_F(top_ups, are_credited_once_after_the_engine_has_forgotten_the_request) {
  ASSERT_TRUE(begin(1));
  EXPECT_TRUE(credit(1));
  home_.wait(std::chrono::days{3});
  EXPECT_TRUE(credit(1));
  EXPECT_EQ(credit(1, "t2").error().code, refusal_code::payment_mismatch);
  EXPECT_EQ(credit(2).error().code, refusal_code::unknown_payment);
  EXPECT_TRUE(is_credited_once());
}

TEST_F(top_ups, are_credited_when_paid_after_closing) {
  ASSERT_TRUE(begin(1));
  EXPECT_TRUE(close(1));
  EXPECT_EQ(state_of(1), top_up_state::closed);
  EXPECT_TRUE(home_->top_ups().open().empty());
  EXPECT_TRUE(credit(1));
  EXPECT_EQ(state_of(1), top_up_state::paid);
  EXPECT_TRUE(is_credited_once());
}

TEST_F(top_ups, stay_open_after_a_crash_before_the_journal) {
  ASSERT_TRUE(begin(1));
  crash_while_crediting(home_.log->before);
  EXPECT_EQ(home_->top_ups().open().size(), 1U);
  EXPECT_FALSE(is_credited_once());
  EXPECT_TRUE(credit(1));
  EXPECT_TRUE(is_credited_once());
}

TEST_F(top_ups, are_not_credited_again_after_a_crash_after_the_journal) {
  ASSERT_TRUE(begin(1));
  crash_while_crediting(home_.log->after);
  EXPECT_EQ(state_of(1), top_up_state::open);
  EXPECT_TRUE(credit(1));
  EXPECT_EQ(state_of(1), top_up_state::paid);
  EXPECT_TRUE(is_credited_once());
}

TEST_F(top_ups, cannot_be_closed_once_the_journal_has_their_credit) {
  ASSERT_TRUE(begin(1));
  crash_while_crediting(home_.log->after);
  EXPECT_TRUE(close(1));
  EXPECT_EQ(state_of(1), top_up_state::paid);
  EXPECT_TRUE(is_credited_once());
}

TEST_F(top_ups, are_bounded_while_the_provider_closes_none) {
  auto begun = std::uint64_t{0};
  for (auto round = 0; round < 6; ++round) {
    while (begin(begun + 1)) {
      ++begun;
    }
    home_.wait(kTopUpPayableFor);
  }
  EXPECT_EQ(begun, kOpenTopUpsOfUserMax);
  EXPECT_TRUE(close(1));
  EXPECT_TRUE(begin(begun + 1));
}

}  // namespace
}  // namespace chepiao::bureau::test
