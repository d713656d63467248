#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "agency/tasks/announcement_store.h"
#include "agency/tasks/notice_preferences.h"
#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

class notifications : public testing::Test {
 protected:
  std::uint64_t announce(std::vector<account_id> recipients) {
    return told_by<std::uint64_t>([&](auto done) {
             home_->announcements().publish(
                 {.author = kStaff, .scopes = "/", .title = "Maintenance", .text = "Tonight"},
                 std::move(recipients), std::move(done));
           })
        .value();
  }
  void prefer(account_id user, notice_channels channels) {
    ASSERT_TRUE(told_by<void>([&](auto done) {
      home_->preferences().set(user, {{notice_kind::announcement, channels}}, std::move(done));
    }));
  }
  std::vector<pending_email> due() { return home_->preferences().due_emails(home_.time.now(), 10); }

  house home_;
};

TEST_F(notifications, reach_every_recipient_of_a_large_announcement_until_it_is_withdrawn) {
  auto everybody = std::vector<account_id>{};
  for (auto i = std::uint64_t{1}; i <= 600; ++i) {
    everybody.push_back(account_id{i});
  }
  auto const id = announce(everybody);
  for (auto const each : everybody) {
    ASSERT_EQ(home_->notices().unread(each), 1U);
  }
  ASSERT_TRUE(
      told_by<void>([&](auto done) { home_->announcements().withdraw(id, std::move(done)); }));
  EXPECT_EQ(home_->notices().unread(everybody.front()), 0U);
  EXPECT_EQ(home_->notices().unread(everybody.back()), 0U);
}

TEST_F(notifications, keep_a_limited_number_of_announcements_for_a_limited_time) {
  auto const first = announce({kAlice});
  for (auto i = 0; i < kAnnouncementsPerAuthor; ++i) {
    announce({});
  }
  EXPECT_FALSE(home_->announcements().find(first));
  EXPECT_EQ(home_->notices().unread(kAlice), 0U);
  EXPECT_TRUE(home_->announcements().find(first + 1));

  home_.wait(kAnnouncementLifetime + std::chrono::seconds{1});
  auto const recent = announce({});
  ASSERT_TRUE(told_by<void>([&](auto done) { home_->announcements().expire(std::move(done)); }));
  auto const left = home_->announcements().list([](auto) { return true; }, {}).rows;
  ASSERT_EQ(left.size(), 1U);
  EXPECT_EQ(left.front().id, recent);
}

TEST_F(notifications, make_one_email_of_a_burst) {
  prefer(kAlice, {.on_page = false, .by_email = true});
  announce({kAlice, kBob});
  auto const first = due();
  ASSERT_EQ(first.size(), 1U);
  EXPECT_EQ(home_->notices().unread(kAlice), 0U);

  announce({kAlice});  // while the first email is being handed over
  ASSERT_TRUE(told_by<void>([&](auto done) {
    home_->preferences().mark_sent(first, home_.time.now() + std::chrono::minutes{5},
                                   std::move(done));
  }));
  auto const newest = announce({kAlice});
  EXPECT_TRUE(due().empty());

  home_.wait(std::chrono::minutes{5});
  auto const second = due();
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second.front().notices, 2U);
  EXPECT_EQ(second.front().newest.subject, std::to_string(newest));

  prefer(kAlice, {});
  EXPECT_TRUE(due().empty());
}

}  // namespace
}  // namespace chepiao::bureau::test
