#include <algorithm>

#include "agency/dispatch/book.h"
#include "agency/dispatch/picker.h"
#include "agency/dispatch/placement.h"
#include "agency/dispatch/simple_terminal.h"

namespace chepiao::agency {

std::optional<task_view> dispatcher::find(task_id id) const {
  auto const* const row = book_->tasks.find(id);
  if (row == nullptr) {
    return std::nullopt;
  }
  return task_view{
      .what = row->what,
      .state = row->state,
      .terminal = row->terminal,
      .lease = row->where == whereabouts::leased ? std::optional{row->lease} : std::nullopt,
      .attempts = row->attempts,
      .is_to_be_cancelled = row->is_to_be_cancelled,
      .since = row->since,
      .simple_terminal = row->simple_terminal,
      .simple_lease = row->was_taken_by_simple() ? row->lease : lease_id{},
  };
}

std::optional<terminal_view> dispatcher::find(terminal_id id) const {
  auto const* const row = book_->terminals.find(id);
  if (row == nullptr) {
    return std::nullopt;
  }
  auto out = terminal_view{.terms = row->terms,
                           .is_online = row->is_online,
                           .waiting = {},
                           .running = row->running,
                           .done = row->done,
                           .failed = row->failed};
  auto next = picker{*book_, *row};
  while (auto const found = next.take_queued()) {
    out.waiting.push_back(found->task->id());
  }
  return out;
}

std::optional<terminal_glance> dispatcher::glance_at(terminal_id id) const {
  auto const* const row = book_->terminals.find(id);
  if (row == nullptr) {
    return std::nullopt;
  }
  auto const waits_for_it = [&](task_id task) {
    return may_do(*row, errand_of(*book_->tasks.find(task)));
  };
  return terminal_glance{.mode = row->terms.mode,
                         .is_online = row->is_online,
                         .has_free_slot = row->running.size() < row->terms.slots,
                         .has_work = std::ranges::any_of(row->queued, waits_for_it),
                         .would_abandon = abandoned_task(*book_, *row) != nullptr};
}

std::vector<terminal_id> dispatcher::terminals() const {
  auto out = std::vector<terminal_id>{};
  out.reserve(book_->terminals.all().size());
  for (auto const& [id, row] : book_->terminals.all()) {
    out.push_back(id);
  }
  return out;
}

bool dispatcher::has_unfinished_tasks(terminal_id id) const {
  auto found = false;
  book_->tasks.each([&](task_row const& row) {
    if (found || is_over(row.state)) {
      return;
    }
    auto const is_waiting = row.state == task_state::pending || row.state == task_state::retry_wait;
    auto const& named = row.wish().target.terminals;
    found = is_waiting ? named.size() == 1 && named.front() == id : row.terminal == id;
  });
  return found;
}

bool dispatcher::has_open_tasks(office_no office) const {
  auto found = false;
  book_->tasks.each([&](task_row const& row) {
    found = found ||
            (!is_over(row.state) && std::ranges::binary_search(row.wish().target.offices, office));
  });
  return found;
}

std::vector<task_id> dispatcher::to_be_cancelled_at(terminal_id id) const {
  auto out = std::vector<task_id>{};
  if (auto const* const terminal = book_->terminals.find(id)) {
    for (auto const task : terminal->running) {
      auto const& row = *book_->tasks.find(task);
      if (row.is_to_be_cancelled && row.mode == task_mode::execute) {
        out.push_back(task);
      }
    }
  }
  return out;
}

std::vector<leased_task> dispatcher::leases_of(terminal_id id) const {
  auto out = std::vector<leased_task>{};
  if (auto const* const terminal = book_->terminals.find(id)) {
    for (auto const task : terminal->running) {
      auto const& row = *book_->tasks.find(task);
      out.push_back({task, row.lease, row.mode, row.due});
    }
  }
  return out;
}

funds dispatcher::funds_of(account_id user) const {
  return book_->money.of(user);
}

fine_units dispatcher::balance_of(fund which) const {
  return book_->money.balance(which);
}

dispatcher::figures dispatcher::count() const {
  auto const in = [&](task_state state) { return book_->in_state[index_of(state)]; };
  return {.pending = in(task_state::pending) + in(task_state::retry_wait),
          .assigned = in(task_state::assigned),
          .running = in(task_state::running),
          .uncertain = in(task_state::uncertain),
          .manual = in(task_state::manual),
          .remembered = book_->tasks.size(),
          .online = book_->due.silences.size()};
}

}  // namespace chepiao::agency
