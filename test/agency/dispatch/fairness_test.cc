#include <algorithm>
#include <map>

#include <gtest/gtest.h>

#include "agency/dispatch/limits.h"
#include "test/agency/dispatch/desk.h"

namespace chepiao {
namespace {

using namespace agency;
using test::agency_desk;

// So many equal terminals at one office, all online.
void open_office(agency_desk& desk, std::uint32_t terminals) {
  for (auto i = 1U; i <= terminals; ++i) {
    desk.ask(put_terminal{terminal_id{i}, {.office = test::office_called("BJP001")}}).value();
    desk.told<taken_tasks>(take_tasks{terminal_id{i}});
  }
}

task_id publish(agency_desk& desk, std::uint64_t user, accept_task wish = {}) {
  static auto requests = std::uint64_t{0};
  wish.user = account_id{user};
  wish.request = test::request_number(++requests);
  wish.target.offices = {test::office_called("BJP001")};
  return desk.told<accepted_task>(wish).task;
}

// Each terminal ends what it has and asks once. Who was served, in order.
std::vector<std::uint64_t> round(agency_desk& desk, std::map<terminal_id, int>* given = nullptr) {
  auto served = std::vector<std::uint64_t>{};
  desk.now += seconds{1};
  for (auto const id : desk.machine.terminals()) {
    desk.machine.heard_from(id, desk.now);
    for (auto const& task : desk.told<taken_tasks>(take_tasks{id}).tasks) {
      served.push_back(std::to_underlying(desk.machine.find(task.task)->what.wish.user));
      if (given != nullptr) {
        ++(*given)[id];
      }
      EXPECT_EQ(desk.told<report_standing>(
                    report_task{.terminal = id, .task = task.task, .lease = task.lease}),
                report_standing::counted);
    }
  }
  return served;
}

TEST(fairness, one_task_among_ten_thousand_begins_within_one_round) {
  auto desk = agency_desk{};
  open_office(desk, 20);
  for (auto i = 0; i < 10'000; ++i) {
    publish(desk, 1);
  }
  round(desk);
  publish(desk, 2);
  EXPECT_EQ(std::ranges::count(round(desk), 2U), 1);
}

// At any moment, the very first included, and whoever comes first.
TEST(fairness, one_task_among_many_begins_within_one_round_of_a_cold_start) {
  for (auto const by : {strategy::round_robin, strategy::least_tasks, strategy::load_balance}) {
    for (auto const terminals : {2U, 3U, 20U}) {
      for (auto const rounds : {0, 1, 2, 3}) {
        for (auto const few : {1U, 3U}) {  // before or after 2 in order of users
          auto desk = agency_desk{};
          open_office(desk, terminals);
          auto const before = rounds == 0 ? publish(desk, few, {.choose_by = by}) : task_id{};
          for (auto i = 0; i < 200; ++i) {
            publish(desk, 2, {.choose_by = by});
          }
          for (auto i = 0; i < rounds; ++i) {
            round(desk);
          }
          auto const after = publish(desk, few, {.choose_by = by});
          EXPECT_GE(std::ranges::count(round(desk), few), 1)
              << terminals << " terminals, after " << rounds << " rounds, user " << few;
          round(desk);
          for (auto const task : {before, after}) {
            EXPECT_TRUE(task == task_id{} || desk.machine.find(task)->state == task_state::done);
          }
        }
      }
    }
  }
}

// A terminal that is busy for long keeps nobody waiting.
TEST(fairness, one_task_is_not_locked_to_a_terminal_that_is_at_work_for_others) {
  auto desk = agency_desk{};
  open_office(desk, 3);
  for (auto i = 0; i < 5; ++i) {
    publish(desk, 1);
  }
  for (auto const id : desk.machine.terminals()) {
    EXPECT_EQ(desk.told<taken_tasks>(take_tasks{id}).tasks.size(), 1U);
  }
  auto const task = publish(desk, 2);
  EXPECT_EQ(desk.machine.find(task)->state, task_state::pending);
  auto const first = terminal_id{3};
  auto const running = desk.machine.find(first)->running.front();
  auto const lease = desk.machine.find(running)->lease;
  desk.told<report_standing>(report_task{.terminal = first, .task = running, .lease = lease});
  EXPECT_EQ(desk.told<taken_tasks>(take_tasks{first}).tasks.front().task, task);
}

TEST(fairness, nobody_waits_longer_for_others_who_are_many) {
  auto desk = agency_desk{};
  open_office(desk, 3);
  for (auto user = 1U; user <= 30; ++user) {
    for (auto i = 0; i < 50; ++i) {
      publish(desk, user);
    }
  }
  auto served = std::map<std::uint64_t, int>{};
  for (auto i = 0; i < 100; ++i) {
    for (auto const user : round(desk)) {
      ++served[user];
    }
  }
  for (auto const& [user, times] : served) {
    EXPECT_EQ(times, 10) << user;
  }
}

TEST(fairness, shares_divide_the_terminals) {
  auto desk = agency_desk{};
  open_office(desk, 4);
  for (auto i = 0; i < 500; ++i) {
    publish(desk, 1, {.share = 3});
    publish(desk, 2, {.share = 1});
  }
  auto first = 0;
  for (auto i = 0; i < 100; ++i) {
    first += static_cast<int>(std::ranges::count(round(desk), 1U));
  }
  EXPECT_NEAR(first, 300, 2);
}

TEST(fairness, who_waited_for_a_dead_terminal_gets_no_more_than_others_later) {
  auto desk = agency_desk{};
  open_office(desk, 2);
  for (auto i = 0; i < 1'000; ++i) {
    publish(desk, 1);
    publish(desk, 2, {.target = {.terminals = {terminal_id{9}}}});
  }
  for (auto i = 0; i < 50; ++i) {
    round(desk);
  }
  desk.ask(put_terminal{terminal_id{9}, {.office = test::office_called("BJP001")}}).value();
  for (auto i = 0; i < 1'000; ++i) {
    publish(desk, 2);
  }
  auto second = 0;
  for (auto i = 0; i < 50; ++i) {
    second += static_cast<int>(std::ranges::count(round(desk), 2U));
  }
  // Half of 150.
  EXPECT_NEAR(second, 75, 3);
}

class equal_terminals : public testing::TestWithParam<strategy> {};

TEST_P(equal_terminals, differ_by_at_most_one_task) {
  for (auto const tasks : {1, 7, 20, 99, 1'000}) {
    auto desk = agency_desk{};
    open_office(desk, 7);
    for (auto i = 0; i < tasks; ++i) {
      publish(desk, 1, {.choose_by = GetParam()});
    }
    auto given = std::map<terminal_id, int>{};
    for (auto const id : desk.machine.terminals()) {
      given[id] = 0;
    }
    while (!round(desk, &given).empty()) {
    }
    auto const [least, most] =
        std::ranges::minmax_element(given, {}, &std::pair<terminal_id const, int>::second);
    EXPECT_LE(most->second - least->second, 1) << tasks;
    EXPECT_EQ(desk.machine.count().pending + desk.machine.count().assigned, 0U);
  }
}

INSTANTIATE_TEST_SUITE_P(all,
                         equal_terminals,
                         testing::Values(strategy::round_robin,
                                         strategy::least_tasks,
                                         strategy::load_balance));

TEST(fairness, nobody_fills_the_memory_with_tasks_that_wait) {
  auto desk = agency_desk{};
  auto wish = accept_task{.user = account_id{1}};
  wish.target.offices = {test::office_called("BJP001")};
  for (auto i = 1U; i <= kPartsMax; ++i) {
    wish.target.terminals.push_back(terminal_id{i});
  }
  auto last = std::uint64_t{0};
  auto answer = result<reply>{};
  while ((answer = desk.ask(wish)) && last < 1'000) {
    wish.request = test::request_number(1'000'000 + ++last);
  }
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().code, refusal_code::overloaded);
  EXPECT_EQ(last, kPlacesMax / kPartsMax);
  publish(desk, 2);  // others go on, and so do they when there is room
  desk.ask(cancel_task{task_id{1}}).value();
  EXPECT_TRUE(desk.ask(wish));
}

TEST(memory, keeps_only_so_many_tasks_that_are_over) {
  auto desk = agency_desk{{.remembered_max = 10}};
  for (auto i = 0; i < 25; ++i) {
    auto const task = publish(desk, 1);
    desk.ask(cancel_task{task}).value();
    desk.pass(seconds{1});
    EXPECT_LE(desk.machine.count().remembered, 10U);
    EXPECT_TRUE(desk.machine.find(task));
  }
}

TEST(fairness, a_task_of_low_priority_is_overtaken_for_two_minutes_only) {
  auto desk = agency_desk{};
  open_office(desk, 1);
  auto const first = publish(desk, 1);
  publish(desk, 1);
  auto const low = publish(desk, 1, {.priority = 5});
  auto rounds = 0;
  while (desk.machine.find(low)->state != task_state::done) {
    publish(desk, 1);
    publish(desk, 1);  // more than can be done
    round(desk);
    ++rounds;
  }
  EXPECT_EQ(desk.machine.find(first)->state, task_state::done);
  EXPECT_GT(rounds, 100);
  EXPECT_LT(rounds, 300);
}

}  // namespace
}  // namespace chepiao
