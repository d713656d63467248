#include <algorithm>

#include "agency/dispatch/aftermath.h"
#include "agency/dispatch/decide.h"
#include "agency/dispatch/limits.h"
#include "agency/dispatch/placement.h"

namespace chepiao::agency {
namespace {

void leave_queue(book const& b, task_row const& row, events& out) {
  auto const& terminal = *b.terminals.find(row.terminal);
  auto const could_take = terminal.is_serving() && may_do(terminal, errand_of(row));
  give_on(
      b, row,
      {.task = row.id(),
       .why = could_take ? task_released::reason::not_taken : task_released::reason::terminal_lost,
       .now = row.next_mode() == task_mode::verify ? task_state::uncertain : task_state::pending},
      out);
}

void end_rest(book const& b, task_row const& row, events& out) {
  give_on(
      b, row,
      {.task = row.id(),
       .why = task_released::reason::wait_over,
       .now = row.next_mode() == task_mode::verify ? task_state::uncertain : task_state::pending},
      out);
}

void expire(book const& b, task_row const& row, events& out) {
  end_task(b, row, {.task = row.id(), .state = task_state::expired, .terminal = row.terminal}, out);
}

bool has_too_many_over(book const& b) {
  return b.over.size() > b.rules.remembered_max;
}

// The oldest, as many as one step may take; those of one moment go together.
tasks_forgotten oldest(book const& b, instant now) {
  auto const end_of_step = [](auto const& list) {
    auto const last = std::min(list.size() - 1, kForgottenMax);
    return std::max(list[last].at, list.front().at + milliseconds{1});
  };
  auto before = has_too_many_over(b) ? end_of_step(b.over) : now - b.rules.remembered;
  if (b.over.size() > kForgottenMax) before = std::min(before, end_of_step(b.over));
  if (b.paid.size() > kForgottenMax) before = std::min(before, end_of_step(b.paid));
  return {before};
}

}  // namespace

std::optional<instant> next_forgetting(book const& b) {
  if (has_too_many_over(b)) {
    return b.over.front().at;
  }
  auto first = std::optional<instant>{};
  if (!b.over.empty()) {
    first = b.over.front().at;
  }
  if (!b.paid.empty()) {
    first = first ? std::min(*first, b.paid.front().at) : b.paid.front().at;
  }
  return first ? std::optional{*first + b.rules.remembered + kForgettingLate} : std::nullopt;
}

// One thing at a time: each sees the book as the one before has left it. A terminal that has fallen
// silent comes before its tasks, so that they go to others.
result<decision> decide(book const& b, pass_time const&, instant now) {
  auto out = decision{};
  auto const row = [&](task_id id) -> task_row const& { return *b.tasks.find(id); };
  if (auto const silent = b.due.silences.due_by(now)) {
    out.happened.emplace_back(terminal_seen{*silent, false});
  } else if (auto const lost = b.due.leases.due_by(now)) {
    nobody_knows(b, row(*lost), task_released::reason::lease_ended, now, out.happened);
  } else if (auto const late = b.due.deadlines.due_by(now)) {
    expire(b, row(*late), out.happened);
  } else if (auto const untaken = b.due.queues.due_by(now)) {
    leave_queue(b, row(*untaken), out.happened);
  } else if (auto const rested = b.due.rests.due_by(now)) {
    end_rest(b, row(*rested), out.happened);
  } else if (auto const forgetting = next_forgetting(b); forgetting && *forgetting <= now) {
    out.happened.emplace_back(oldest(b, now));
  }
  return out;
}

}  // namespace chepiao::agency
