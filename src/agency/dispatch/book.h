#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/due_times.h"
#include "agency/dispatch/fair_line.h"
#include "agency/dispatch/purse.h"
#include "agency/dispatch/request_table.h"
#include "agency/dispatch/task_table.h"
#include "agency/dispatch/terminal_table.h"
#include "agency/dispatch/ticketed_bookings.h"
#include "platform/base/enum_table.h"

namespace chepiao::agency {

// The whole state. Only apply() changes it, but for the times at which terminals were heard.
struct book {
  dispatch_rules rules;
  task_table tasks;
  terminal_table terminals;
  std::map<office_no, fair_line> lines;
  purse money;
  request_table<task_id> requests;
  due_times due;
  // Until then the clock may have jumped while nobody looked: no time is counted from before.
  instant resumed_at{};

  std::uint64_t next_task = 1;
  std::uint64_t next_lease = 1;
  std::uint64_t given = 0;  // tasks to terminals, ever

  // What is over and will be forgotten, oldest first.
  struct over_task {
    instant at{};
    task_id task{};
  };
  struct funds_request {
    instant at{};
    digest128 request{};
  };
  std::deque<over_task> over;
  std::deque<funds_request> paid;
  // What was paid, so that another payment under the same request is told from it.
  struct payment {
    account_id user{};
    change_funds::reason why{};
    fine_units amount{};
    task_id task{};
    friend bool operator==(payment const&, payment const&) = default;
  };
  request_table<payment> paid_requests;
  ticketed_bookings ticketed;

  // How many tasks, without those that sum up others.
  std::array<std::size_t, kEnumCount<task_state>> in_state{};
};

// Where tasks wait to be verified. Simple terminals do not look there. No group has this number.
constexpr auto kVerifyDoor = door{terminal_group{std::numeric_limits<std::uint32_t>::max()}, {}};

// Calls visit(office, door) for each place where a task stands in line.
template <typename Visit>
void each_place(task_row const& row, Visit const& visit) {
  // Whoever verifies has to see the office's bookings, and nothing else matters.
  if (row.next_mode() == task_mode::verify) {
    visit(row.office, kVerifyDoor);
    return;
  }
  auto const& target = row.wish().target;
  for (auto const office : target.offices) {
    if (target.terminals.empty()) {
      visit(office, door{target.group, terminal_id{}});
    }
    for (auto const terminal : target.terminals) {
      visit(office, door{target.group, terminal});
    }
  }
}
waiting_task entry_of(task_row const&);
inline book::payment payment_of(change_funds const& what) {
  return {what.user, what.why, what.amount, what.task.value_or(task_id{})};
}

constexpr std::size_t index_of(task_state state) {
  return static_cast<std::size_t>(state);
}

}  // namespace chepiao::agency
