#include <gtest/gtest.h>

#include "test/agency/dispatch/desk.h"

// Other rules while tasks are under way.

namespace chepiao::test {
namespace {

using namespace agency;

constexpr auto kFirst = terminal_id{1};

class other_rules : public testing::Test {
 protected:
  void open(dispatch_rules rules) {
    desk_ = agency_desk{rules};
    desk_.ask(put_terminal{kFirst, {.office = office_called("BJP001")}}).value();
    desk_.ask(take_tasks{kFirst}).value();  // it is there
  }
  task_id publish() {
    return desk_
        .told<accepted_task>(accept_task{.user = account_id{1},
                                         .request = request_number(++requests_),
                                         .type = task_type::book_pnr,
                                         .target = {.offices = {office_called("BJP001")}}})
        .task;
  }
  leased_task take() { return desk_.told<taken_tasks>(take_tasks{kFirst}).tasks.at(0); }
  task_state state_of(task_id task) { return desk_.machine.find(task)->state; }
  void begin_again(dispatch_rules rules) {
    auto fresh = folded(desk_.history);
    fresh.set_rules(rules, desk_.now);
    fresh.resume(desk_.now);
    desk_.machine = std::move(fresh);
  }

  agency_desk desk_;

 private:
  std::uint64_t requests_ = 0;
};

// The terminal was told that it may be silent for so long, and is at work.
TEST_F(other_rules, leave_each_lease_its_length) {
  for (auto const with_restart : {false, true}) {
    open({.lease = seconds{100}});
    auto const task = publish();
    EXPECT_EQ(take().ends_at, desk_.now + seconds{100});
    desk_.pass(seconds{50});
    desk_.machine.heard_from(kFirst, desk_.now);
    auto const shorter = dispatch_rules{.lease = seconds{15}};
    with_restart ? begin_again(shorter) : desk_.machine.set_rules(shorter, desk_.now);
    desk_.pass(seconds{99});
    EXPECT_EQ(state_of(task), task_state::running) << with_restart;
    desk_.machine.heard_from(kFirst, desk_.now);
    desk_.pass(seconds{99});
    EXPECT_EQ(state_of(task), task_state::running) << with_restart;
    desk_.pass(seconds{1});
    EXPECT_EQ(state_of(task), task_state::uncertain) << with_restart;
    EXPECT_EQ(desk_.machine.flaw(), std::nullopt);
  }
}

TEST_F(other_rules, hold_for_the_next_lease) {
  open({.lease = seconds{30}});
  publish();
  take();
  desk_.machine.set_rules({.lease = seconds{200}}, desk_.now);
  desk_.ask(put_terminal{kFirst, {.office = office_called("BJP001"), .slots = 2}}).value();
  auto const next = publish();
  EXPECT_EQ(take().ends_at, desk_.now + seconds{200});
  desk_.pass(seconds{199});
  EXPECT_EQ(state_of(next), task_state::running);
}

TEST_F(other_rules, hold_at_once_for_who_is_silent_and_what_is_not_taken) {
  open({.taken_within = seconds{300}, .silent_after = seconds{300}});
  auto const task = publish();
  ASSERT_EQ(state_of(task), task_state::assigned);
  desk_.pass(seconds{20});
  desk_.machine.set_rules({.taken_within = seconds{5}, .silent_after = seconds{60}}, desk_.now);
  EXPECT_EQ(desk_.machine.flaw(), std::nullopt);
  desk_.pass(seconds{5});
  EXPECT_EQ(desk_.history.back().events.front(),
            event{(task_released{task, task_released::reason::not_taken, task_state::pending})});
  desk_.pass(seconds{34});
  EXPECT_TRUE(desk_.machine.find(kFirst)->is_online);
  desk_.pass(seconds{1});
  EXPECT_FALSE(desk_.machine.find(kFirst)->is_online);
  EXPECT_EQ(desk_.machine.flaw(), std::nullopt);
}

}  // namespace
}  // namespace chepiao::test
