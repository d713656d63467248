#include <array>
#include <map>

#include <gtest/gtest.h>

#include "agency/dispatch/codec.h"
#include "agency/dispatch/money.h"
#include "test/agency/dispatch/random_commands.h"

namespace chepiao {
namespace {

using namespace agency;

// The money of all events, kept apart from the engine.
struct audit {
  std::array<std::int64_t, kFunds> balances{};
  std::map<account_id, funds> users;
  std::map<task_id, fine_units> holds;
  std::map<task_id, int> resolved;

  void fold(event const& e) {
    auto held = fine_units{};
    if (auto const* const accepted = std::get_if<task_accepted>(&e)) {
      holds[accepted->task] = accepted->wish.fee + accepted->wish.fare_most;
    } else if (auto const* const ended = std::get_if<task_ended>(&e)) {
      held = holds.at(ended->task);
      EXPECT_EQ(++resolved[ended->task], 1);
    }
    for (auto const& moved : transfers_of(e, held)) {
      EXPECT_GT(count(moved.amount), 0);
      add(moved.from, moved.user, -count(moved.amount));
      add(moved.to, moved.user, count(moved.amount));
    }
  }
  void add(fund which, account_id user, std::int64_t amount) {
    balances.at(std::to_underlying(which)) += amount;
    if (which == fund::cash) users[user].cash = users[user].cash + fine_units{amount};
    if (which == fund::held) users[user].held = users[user].held + fine_units{amount};
  }
  void compare(dispatcher const& machine) const {
    for (auto i = 0; i < kFunds; ++i) {
      EXPECT_EQ(count(machine.balance_of(static_cast<fund>(i))),
                balances.at(static_cast<std::size_t>(i)));
    }
    for (auto const& [user, own] : users) {
      EXPECT_EQ(machine.funds_of(user).cash, own.cash);
      EXPECT_EQ(machine.funds_of(user).held, own.held);
    }
  }
};

class random_history : public testing::TestWithParam<int> {};

// Whatever is asked: nothing is ever wrong inside, decide() changes nothing, the books are the sum
// of the events, and the state comes back from either its bytes or its history.
TEST_P(random_history, leaves_no_flaw) {
  auto commands = test::random_commands{static_cast<std::uint64_t>(GetParam())};
  auto steps = test::seeded_rng{static_cast<std::uint64_t>(GetParam()) + 1'000};
  auto desk = test::agency_desk{};
  auto books = audit{};
  for (auto i = 0; i < 4'000; ++i) {
    desk.now += milliseconds{steps.below(steps.below(100) == 0 ? 60'000 : 400)};
    for (auto id = 1U; id <= 9; ++id) {
      if (steps.below(3) == 0) {
        desk.machine.heard_from(terminal_id{id}, desk.now);
      }
    }
    auto const asked = commands.next(desk);
    auto const before = i % 50 == 0 ? desk.saved() : std::vector<std::byte>{};
    if (!before.empty()) {
      static_cast<void>(desk.machine.decide(asked, desk.now));
      ASSERT_EQ(desk.saved(), before);
    }
    auto const events_before = desk.history.size();
    if (auto const answer = desk.ask(asked)) {
      commands.hear(*answer, asked);
    }
    for (auto each = events_before; each < desk.history.size(); ++each) {
      for (auto const& happened : desk.history[each].events) {
        books.fold(happened);
      }
    }
    if (i % 16 == 0) {
      ASSERT_EQ(desk.machine.flaw(), std::nullopt) << "after command " << i;
    }
    if (i % 1'000 == 999) {
      books.compare(desk.machine);
      auto const saved = desk.saved();
      ASSERT_EQ(test::bytes_of(test::folded(desk.history)), saved);
      desk.machine = test::reloaded(saved);
      ASSERT_EQ(desk.saved(), saved);
      desk.machine.resume(desk.now);
    }
  }
  EXPECT_EQ(decode(encode(desk.history)), desk.history);
  EXPECT_GT(desk.history.size(), 1'000U);
}

// After everything, if terminals work on and a person answers what only a person can: all tasks
// end.
TEST_P(random_history, ends_every_task) {
  auto commands = test::random_commands{static_cast<std::uint64_t>(GetParam())};
  auto desk = test::agency_desk{};
  for (auto i = 0; i < 3'000; ++i) {
    desk.now += milliseconds{200};
    auto const asked = commands.next(desk);
    if (auto const answer = desk.ask(asked)) {
      commands.hear(*answer, asked);
    }
  }
  auto last = std::uint64_t{0};
  for (auto const& each : desk.history) {
    for (auto const& happened : each.events) {
      if (auto const* const accepted = std::get_if<task_accepted>(&happened)) {
        last = std::to_underlying(accepted->task);
      }
    }
  }
  for (auto i = 1U; i <= 9; ++i) {
    auto const* const office = i % 3 == 0 ? "BJP001" : i % 3 == 1 ? "SHH001" : "GZQ002";
    auto const terms =
        terminal_terms{.office = test::office_called(office), .features = feature_set{}.set()};
    desk.ask(put_terminal{terminal_id{i}, terms}).value();
  }
  for (auto round = 0; round < 2'000; ++round) {
    desk.pass(seconds{2});
    for (auto i = 1U; i <= 9; ++i) {
      desk.machine.heard_from(terminal_id{i}, desk.now);
      for (auto const& each : desk.told<taken_tasks>(take_tasks{terminal_id{i}}).tasks) {
        desk.ask(report_task{.terminal = terminal_id{i}, .task = each.task, .lease = each.lease})
            .value();
      }
    }
  }
  for (auto id = std::uint64_t{1}; id <= last; ++id) {
    auto const seen = desk.machine.find(task_id{id});
    if (seen && seen->state == task_state::manual) {
      desk.ask(settle_task{.task = task_id{id}, .says = settle_task::verdict::was_not_done})
          .value();
    }
  }
  auto left = 0;
  for (auto id = std::uint64_t{1}; id <= last; ++id) {
    auto const seen = desk.machine.find(task_id{id});
    // Some want a terminal of a group or an office that it is not of.
    auto const can_wait =
        seen && (!seen->what.wish.target.terminals.empty() ||
                 seen->what.wish.target.group != terminal_group{} || seen->what.parts > 0);
    if (seen && !is_over(seen->state) && !can_wait) {
      ++left;
    }
  }
  EXPECT_EQ(left, 0);
  EXPECT_GT(last, 300U);
  EXPECT_EQ(desk.machine.flaw(), std::nullopt);
}

INSTANTIATE_TEST_SUITE_P(seeds, random_history, testing::Range(1, 9));

}  // namespace
}  // namespace chepiao
