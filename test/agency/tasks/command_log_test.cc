#include "agency/tasks/command_log.h"

#include <gtest/gtest.h>

#include "platform/text/utf8.h"
#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

class task_command_log : public testing::Test {
 protected:
  task_command_log() {
    home.add_terminal(1, {.slots = 2});
    home.recharge(kAlice, 10'000);
    EXPECT_TRUE(home.take(1));
  }

  agency::leased_task start(std::string const& request) {
    home.publish(home.wish(kAlice, request));
    return home.take_one(1).lease;
  }
  void type(log_entry entry, std::optional<agency::lease_id> lease = {}) {
    home->tasks().log_host_command(agency::terminal_id{1}, lease, std::move(entry));
  }
  std::vector<attempt_log> log_of(agency::leased_task const& held) {
    home.settle();
    return home->tasks().command_log(held.task);
  }

  house home{{.papers_kept = std::chrono::days{2}}};
};

TEST_F(task_command_log, records_only_what_belongs_to_one_task) {
  type({.command = "before any task"});
  auto const first = start("a");
  type({.command = "RT KQ7F3M", .screen = "1.张三\n2.G1"});
  auto const second = start("b");
  type({.command = "of either task"});
  type({.command = "AV"}, second.lease);
  type({.command = "of a lease that it does not hold"}, agency::lease_id{999});
  EXPECT_EQ(log_of(first).at(0).entries,
            (std::vector<log_entry>{{.command = "RT KQ7F3M", .screen = "1.张三\n2.G1"}}));
  EXPECT_EQ(log_of(second).at(0).entries, (std::vector<log_entry>{{.command = "AV"}}));
}

TEST_F(task_command_log, masks_passwords) {
  auto const held = start("a");
  type({.command = "si:12345/secret/41^SI:BJP001|AV:BJPSHH/25NOV\n>AN:old/new\rAN25NOVPEKSHA/ACA"});
  EXPECT_EQ(log_of(held).at(0).entries.at(0).command,
            "si:***^SI:BJP001|AV:BJPSHH/25NOV\n>AN:***\rAN25NOVPEKSHA/ACA");
}

TEST_F(task_command_log, masks_passwords_behind_prompts_and_on_screens) {
  auto const held = start("a");
  type({.command = "▶ SI 12345/secret/41", .screen = "►\tSI:12345/secret/41\nSINGH/RAJ MR"});
  auto const entry = log_of(held).at(0).entries.at(0);
  EXPECT_EQ(entry.command, "▶ SI:***");
  EXPECT_EQ(entry.screen, "►\tSI:***\nSINGH/RAJ MR");
}

TEST_F(task_command_log, is_bounded) {
  auto const held = start("a");
  auto screen = std::string{};
  while (screen.size() < 2 * kLogScreenBytesMax) {
    screen += "票";
  }
  for (auto i = 0; i < 20; ++i) {
    type({.screen = screen});
  }
  auto const log = log_of(held).at(0);
  EXPECT_TRUE(log.is_truncated);
  EXPECT_EQ(log.entries.size(), kLogBytesPerAttempt / kLogScreenBytesMax);
  EXPECT_LE(log.entries.at(0).screen.size(), kLogScreenBytesMax);
  EXPECT_TRUE(is_utf8(log.entries.at(0).screen));
}

TEST_F(task_command_log, survives_a_restart_and_expires_with_the_parameters) {
  auto const held = start("a");
  type({.command = "RT"});
  ASSERT_TRUE(home.report(1, held, agency::report_task::outcome::done));
  home.close();
  home.open();
  EXPECT_EQ(log_of(held).size(), 1U);
  home.wait(std::chrono::days{3});
  EXPECT_TRUE(log_of(held).empty());
  EXPECT_FALSE(home->tasks().parameters(held.task));
}

TEST_F(task_command_log, is_erased_with_the_account) {
  auto const held = start("a");
  type({.command = "RT"});
  ASSERT_TRUE(home.report(1, held, agency::report_task::outcome::done));
  ASSERT_EQ(log_of(held).size(), 1U);
  ASSERT_TRUE(told_by<void>([&](auto done) { home->tasks().erase(kAlice, std::move(done)); }));
  EXPECT_TRUE(log_of(held).empty());
}

}  // namespace
}  // namespace chepiao::bureau::test
