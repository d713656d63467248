#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

std::size_t published(house& home) {
  return home->tasks().list({.sources = {task_source::schedule}}, {}).rows.size();
}

result<std::uint64_t> put(house& home, schedule s) {
  s.user = kAlice;
  s.order = s.order.empty() ? R"({"name":"张三"})" : s.order;
  return told_by<std::uint64_t>(
      [&](auto tell) { home->schedules().put(std::move(s), std::move(tell)); });
}

TEST(schedule, publishes_a_task_each_time) {
  auto home = house{};
  auto const id = put(home, {.name = "hourly", .times = "0 * * * *"});
  ASSERT_TRUE(id);
  for (auto hour = 1U; hour <= 5; ++hour) {
    home.time.set(*home->schedules().list(kAlice)[0].next_at);
    home.settle();
    EXPECT_EQ(published(home), hour);
    home.settle();
    EXPECT_EQ(published(home), hour);
  }
  auto const row = home->schedules().list(kAlice)[0];
  EXPECT_EQ(home->tasks().parameters(row.last_task), R"({"name":"张三"})");
  ASSERT_TRUE(
      told_by<void>([&](auto tell) { home->schedules().drop(kAlice, *id, std::move(tell)); }));
  home.wait(std::chrono::hours{3});
  EXPECT_EQ(published(home), 5U);
}

TEST(schedule, is_one_though_it_was_asked_for_twice) {
  auto home = house{};
  auto const id = put(home, {.name = "hourly", .times = "0 * * * *"});
  EXPECT_EQ(put(home, {.name = "hourly", .times = "0 * * * *"}), id);
  EXPECT_NE(put(home, {.name = "hourly", .times = "0 * * * *", .order = R"({"name":"李四"})"}), id);
  EXPECT_EQ(home->schedules().list(kAlice).size(), 2U);
}

TEST(schedule, can_be_for_once) {
  auto home = house{};
  auto const at = home.time.now() + std::chrono::hours{1};
  ASSERT_TRUE(put(home, {.times = to_rfc3339_utc(at)}));
  home.time.set(at);
  home.settle();
  EXPECT_EQ(published(home), 1U);
  EXPECT_FALSE(home->schedules().list(kAlice)[0].next_at);
}

TEST(schedule, makes_up_for_missed_times_as_it_is_told) {
  for (auto const& [policy, count] :
       {std::pair{misfire::skip, 0U}, {misfire::run_once, 1U}, {misfire::run_all, 3U}}) {
    auto home = house{};
    ASSERT_TRUE(put(home, {.times = "0 * * * *", .when_late = policy}));
    auto const first = *home->schedules().list(kAlice)[0].next_at;
    home.close();
    home.time.set(first + std::chrono::hours{2} + std::chrono::minutes{30});
    home.open();
    home.settle();
    EXPECT_EQ(published(home), count);
    EXPECT_EQ(home->schedules().list(kAlice)[0].was_missed(), count == 0);
    EXPECT_EQ(home->schedules().list(kAlice)[0].next_at, first + std::chrono::hours{3});
  }
}

TEST(schedule, tells_when_its_task_was_refused) {
  auto home = house{};
  home.outside.refuse_schedules(true);
  ASSERT_TRUE(put(home, {.name = "hourly", .times = "0 * * * *"}));
  home.time.set(*home->schedules().list(kAlice)[0].next_at);
  home.settle();
  EXPECT_EQ(published(home), 0U);
  EXPECT_EQ(home->schedules().list(kAlice)[0].last_refusal, "not_allowed");
  EXPECT_EQ(home->notices().list(kAlice, true, {}).rows.at(0).subject, "hourly: not_allowed");
}

TEST(schedule, tells_its_owner_of_a_single_time_that_was_missed) {
  auto home = house{};
  auto const at = home.time.now() + std::chrono::hours{1};
  ASSERT_TRUE(put(home, {.name = "once", .times = to_rfc3339_utc(at)}));
  home.close();
  home.time.set(at + std::chrono::days{2});
  home.open();
  home.settle();
  EXPECT_TRUE(home->schedules().list(kAlice)[0].was_missed());
  EXPECT_EQ(home->notices().list(kAlice, true, {}).rows.at(0).subject, "once: missed");
  EXPECT_EQ(home->preferences().due_emails(home.time.now(), 10).at(0).newest.at, home.time.now());
}

TEST(schedule, must_make_sense) {
  auto home = house{};
  EXPECT_EQ(put(home, {.times = "every day"}).error().field, "times");
  EXPECT_EQ(put(home, {.times = "0 0 30 2 *"}).error().field, "times");
  EXPECT_EQ(put(home, {.times = "0 0 * * *", .zone = "Nowhere"}).error().field, "zone");
  EXPECT_EQ(put(home, {.id = 5, .times = "0 0 * * *"}).error().code, refusal_code::not_found);
}

}  // namespace
}  // namespace chepiao::bureau::test
