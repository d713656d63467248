#include <chrono>

#include <gtest/gtest.h>

#include "platform/base/lease_deadline.h"
#include "platform/cluster/cluster_status.h"
#include "platform/cluster/lease.h"
#include "test/platform/cluster/serving_leader.h"

namespace chepiao::cluster {
namespace {

using namespace std::chrono_literals;

lease_row held_by_a(std::int64_t renewals) {
  return {.epoch = 4, .node = "a", .address = "a:1", .renewals = renewals, .length = 3s};
}

TEST(lease_watch, waits_the_whole_length_from_the_first_sight) {
  auto watch = lease_watch{};
  EXPECT_FALSE(watch.has_lapsed(1h));
  auto stale = held_by_a(7);
  stale.age = 1h;  // the database's clock decides nothing
  watch.observe(stale, 10s);
  watch.observe(stale, 12s);
  EXPECT_FALSE(watch.has_lapsed(12'999ms));
  EXPECT_TRUE(watch.has_lapsed(13s));
}

TEST(lease_watch, starts_again_at_a_renewal_or_a_new_epoch) {
  auto watch = lease_watch{};
  watch.observe(held_by_a(7), 10s);
  watch.observe(held_by_a(8), 12s);
  EXPECT_FALSE(watch.has_lapsed(14s));
  auto successor = held_by_a(8);
  ++successor.epoch;
  watch.observe(successor, 14s);
  EXPECT_FALSE(watch.has_lapsed(16s));
  EXPECT_TRUE(watch.has_lapsed(17s));
}

TEST(lease_watch, does_not_wait_for_a_released_lease) {
  auto released = held_by_a(9);
  released.node = "";
  auto watch = lease_watch{};
  watch.observe(released, 10s);
  EXPECT_TRUE(watch.has_lapsed(10s));
}

TEST(lease_watch, counts_a_grace_from_the_lapse_or_the_release) {
  auto watch = lease_watch{};
  watch.observe(held_by_a(7), 10s);
  EXPECT_FALSE(watch.has_lapsed_for(2s, 14'999ms));
  EXPECT_TRUE(watch.has_lapsed_for(2s, 15s));
  auto released = held_by_a(8);
  released.node = "";
  watch.observe(released, 20s);
  EXPECT_FALSE(watch.has_lapsed_for(2s, 21'999ms));
  EXPECT_TRUE(watch.has_lapsed_for(2s, 22s));
}

TEST(lease_watch, starts_again_once_after_an_outage) {
  auto watch = lease_watch{};
  watch.observe(held_by_a(7), 10s);
  watch.observe(held_by_a(7), 60s);
  EXPECT_FALSE(watch.has_lapsed(62s));
  EXPECT_TRUE(watch.has_lapsed(63s));
  watch.observe(held_by_a(7), 70s);
  EXPECT_TRUE(watch.has_lapsed(70s));
}

TEST(lease_deadline, ends_a_process_that_may_not_pause) {
  set_lease_deadline(boot_time() + 1h);
  EXPECT_FALSE(is_paused());
  clear_lease_deadline();
  EXPECT_EXIT((set_lease_deadline(boot_time()), is_paused()), testing::ExitedWithCode(70), "");
}

TEST(lease_deadline, pauses_a_serving_leader_until_the_next_renewal) {
  auto const leader = test::serving_leader{};
  auto const before = pauses_ended();
  set_lease_deadline(boot_time());
  EXPECT_TRUE(is_paused());
  set_lease_deadline(boot_time() + 1h);
  EXPECT_FALSE(is_paused());
  EXPECT_EQ(pauses_ended(), before + 1);
}

TEST(cluster_status, names_each_nodes_role_and_lag) {
  auto status = cluster_status{};
  status.lease = held_by_a(1);
  status.journal_end = 100;
  auto node = node_report{};
  node.name = "a";
  node.applied_seq = 90;
  EXPECT_EQ(status.role_of(node), node_role::leader);
  EXPECT_EQ(status.lag_of(node), 0U);
  node.name = "b";
  EXPECT_EQ(status.role_of(node), node_role::starting);
  node.is_ready = true;
  EXPECT_EQ(status.role_of(node), node_role::follower);
  EXPECT_EQ(status.lag_of(node), 10U);
  node.age = 5s;
  EXPECT_EQ(status.role_of(node), node_role::lost);
}

}  // namespace
}  // namespace chepiao::cluster
