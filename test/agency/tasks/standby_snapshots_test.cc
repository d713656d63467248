#include "agency/tasks/standby_snapshots.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

// The size of the journal that makes a snapshot due comes from the number of its rows.
TEST(standby_snapshots, let_a_node_without_snapshots_replay_only_the_tail) {
  auto home = house{};
  home.add_terminal(1);
  home.recharge(kAlice, 1000);
  home.publish(home.wish(kAlice, "r-1"));
  home.close();
  for (auto log = journal::memory_log{home.disk}; log.end().seq < 2000;) {
    log.begin_epoch(home.time.now(), "bureau");
  }
  std::filesystem::remove_all(home.folder.path() / "snapshots");

  auto files = system_io{};
  auto standby = standby_snapshots{
      files, home.folder.path(), [&] { return std::make_unique<journal::memory_log>(home.disk); }};
  while (standby.advance()) {
  }
  home.open();
  EXPECT_EQ(home->recovered().snapshot_seq, 2000U);
  EXPECT_EQ(home->recovered().rows_folded, 0U);
  EXPECT_EQ(home->figures().tasks.remembered, 1U);
  EXPECT_TRUE(home.try_to_publish(home.wish(kAlice, "r-1"))->is_repeated);
}

}  // namespace
}  // namespace chepiao::bureau::test
