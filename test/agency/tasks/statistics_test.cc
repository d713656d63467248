#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test {
namespace {

using agency::terminal_id;
using outcome = agency::report_task::outcome;

std::bitset<kDimensions> by(std::initializer_list<dimension> all) {
  auto out = std::bitset<kDimensions>{};
  for (auto const one : all) {
    out.set(static_cast<std::size_t>(one));
  }
  return out;
}

TEST(statistics, count_what_ended_by_any_dimension) {
  auto home = house{};
  home.time.set(*parse_rfc3339("2026-11-30T14:00:00.000Z"));
  home.settle();
  home.add_terminal(1);
  home.recharge(kAlice, 10'000);
  home.recharge(kBob, 10'000);
  auto const begin = home.time.now();
  for (auto i = 0; i < 4; ++i) {  // at 22, 23, 0 and 1 o'clock in Beijing
    home.take(1);
    home.publish(home.wish(i == 0 ? kBob : kAlice, fmt::format("r-{}", i)));
    auto const taken = home.take_one(1);
    home.wait(seconds{2});
    EXPECT_TRUE(home.report(1, taken.lease, i < 3 ? outcome::done : outcome::failed));
    home.wait(std::chrono::hours{1} - seconds{2});
  }
  auto wanted = figures_wish{.from = begin, .until = home.time.now()};
  auto const all = home->statistics().sum(wanted);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].tasks, 4U);
  EXPECT_EQ(all[0].fee, agency::fine_units{300});
  EXPECT_EQ(all[0].worked, seconds{8});
  EXPECT_FALSE(all[0].user);

  wanted.by = by({dimension::day, dimension::outcome});
  auto const days = home->statistics().sum(wanted);
  ASSERT_EQ(days.size(), 3U);
  EXPECT_EQ(to_rfc3339_utc(*days[0].begins), "2026-11-29T16:00:00.000Z");
  EXPECT_EQ(days[0].tasks, 2U);
  EXPECT_EQ(days[2].outcome, agency::task_state::failed);

  wanted.by = by({dimension::user, dimension::terminal, dimension::office});
  wanted.users = {kBob};
  auto const bob = home->statistics().sum(wanted);
  ASSERT_EQ(bob.size(), 1U);
  EXPECT_EQ(bob[0].tasks, 1U);
  EXPECT_EQ(bob[0].terminal, terminal_id{1});
  EXPECT_EQ(bob[0].office, "BJP001");

  auto const here = agency::office_no::parse("BJP001");
  auto const elsewhere = agency::office_no::parse("SHH002");
  auto const tasks_of = [&](figures_wish const& some) {
    auto const rows = home->statistics().sum(some);
    return rows.empty() ? 0 : rows.front().tasks;
  };
  wanted.by = {};
  wanted.or_offices = {*elsewhere};
  EXPECT_EQ(tasks_of(wanted), 1U);
  wanted.or_offices = {*here};
  EXPECT_EQ(tasks_of(wanted), 4U);
  wanted.office = here;
  EXPECT_EQ(tasks_of(wanted), 4U);
  wanted.office = elsewhere;
  EXPECT_EQ(tasks_of(wanted), 0U);
}

TEST(terminal, lists_what_it_produced_and_ticketed) {
  auto home = house{};
  home.add_terminal(1);
  home.take(1);
  home.recharge(kAlice, 10'000);
  auto const pnr = agency::locator::parse("KQ7F3M");
  auto const finish = [&](agency::task_type type, std::uint8_t tickets) {
    home.publish(home.wish(kAlice, fmt::format("{}", static_cast<int>(type)), type));
    auto const taken = home.take_one(1).lease;
    auto said = task_report{.what = {.terminal = terminal_id{1},
                                     .task = taken.task,
                                     .lease = taken.lease,
                                     .says = outcome::done,
                                     .pnr = pnr,
                                     .tickets = tickets}};
    EXPECT_TRUE(told_by<agency::report_standing>(
        [&](auto tell) { home->terminals().report(std::move(said), std::move(tell)); }));
  };
  finish(agency::task_type::book_pnr, 0);
  finish(agency::task_type::extract_pnr, 0);
  finish(agency::task_type::issue_ticket, 2);
  auto const produced = home->terminals().pnrs(terminal_id{1}, pnr_use::produced, {}).rows;
  ASSERT_EQ(produced.size(), 1U);
  EXPECT_EQ(produced[0].pnr, pnr);
  auto const ticketed = home->terminals().pnrs(terminal_id{1}, pnr_use::ticketed, {}).rows;
  ASSERT_EQ(ticketed.size(), 1U);
  EXPECT_EQ(ticketed[0].tickets, 2);
  auto const row = home->terminals().find(terminal_id{1});
  EXPECT_EQ(row->done, 3U);
  EXPECT_EQ(row->produced, 1U);
  EXPECT_EQ(row->ticketed, 1U);
  EXPECT_EQ(row->running, 0U);
}

}  // namespace
}  // namespace chepiao::bureau::test
