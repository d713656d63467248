#include "agency/tasks/disruption_store.h"

#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

class stored_disruptions : public ::testing::Test {
 protected:
  void deliver(int first, int count, account_id user = kAlice) {
    auto all = std::vector<disruption_delivery>{};
    for (auto n = first; n < first + count; ++n) {
      all.push_back({.source = fmt::format("notice {}", n),
                     .row = {.user = user,
                             .reference = fmt::format("P{}", n % 1'000),
                             .at = home_.time.now()},
                     .callback = disruption_subscription{7, "https://agency.example/cb"}});
    }
    ASSERT_TRUE(told_by<void>([&](auto done) {
      home_->disruptions().deliver(all, feed_position{first + count - 1, 0}, std::move(done));
    }));
    home_.settle();
  }
  std::size_t listed(account_id user = kAlice) {
    auto out = std::size_t{0};
    for (auto at = page_place{.limit = kPageMax};;) {
      auto const some = home_->disruptions().list(user, "", at);
      out += some.rows.size();
      if (some.next == 0) return out;
      at.before = some.next;
    }
  }
  std::vector<notice> inbox() { return home_->notices().list(kAlice, false, {}).rows; }

  house home_;
};

TEST_F(stored_disruptions, are_delivered_once_also_after_a_restart) {
  EXPECT_FALSE(home_->disruptions().position());
  deliver(1, 2);
  home_.close();
  home_.open();
  EXPECT_EQ(home_->disruptions().position().value().notice, 2);
  deliver(2, 2);

  EXPECT_EQ(listed(), 3U);
  EXPECT_EQ(inbox().size(), 3U);
  EXPECT_EQ(home_->callbacks().list({.is_of_disruption = true}, {}).rows.size(), 3U);
  EXPECT_TRUE(home_->callbacks().list({.is_of_disruption = false}, {}).rows.empty());
}

TEST_F(stored_disruptions, of_a_thousand_pnrs_are_all_listed_and_leave_the_inbox_its_others) {
  ASSERT_TRUE(told_by<void>([&](auto done) {
    home_->notices().remind({{kAlice, notice_kind::office_ending, "BJP001"}}, std::move(done));
  }));
  deliver(1, 15);
  EXPECT_EQ(inbox().size(), 16U);
  deliver(16, 985);
  deliver(1'001, 1);

  EXPECT_EQ(listed(), 1'001U);
  ASSERT_EQ(inbox().size(), 2U);
  EXPECT_EQ(inbox().front().count, 1'001U);
  auto const twice = home_->disruptions().list(kAlice, "P1", {}).rows;
  ASSERT_EQ(twice.size(), 2U);
  EXPECT_FALSE(twice[0].is_superseded);
  EXPECT_TRUE(twice[1].is_superseded);
}

TEST_F(stored_disruptions, go_with_their_user_or_after_180_days) {
  deliver(1, 2);
  deliver(3, 1, kBob);
  ASSERT_TRUE(told_by<void>([&](auto done) { home_->tasks().erase(kAlice, std::move(done)); }));
  EXPECT_EQ(listed(), 0U);
  home_.wait(std::chrono::days{179});
  EXPECT_EQ(listed(kBob), 1U);
  EXPECT_EQ(home_->callbacks().list({}, {}).rows.size(), 1U);

  home_.wait(std::chrono::days{2});
  EXPECT_EQ(listed(kBob), 0U);
  EXPECT_TRUE(home_->callbacks().list({}, {}).rows.empty());
}

}  // namespace
}  // namespace chepiao::bureau::test
