#include "agency/dispatch/whereabouts.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

void insert_sorted(std::vector<task_id>& list, task_id id) {
  list.insert(std::ranges::upper_bound(list, id), id);
}

void erase_sorted(std::vector<task_id>& list, task_id id) {
  auto const found = std::ranges::lower_bound(list, id);
  CHECK(found != list.end() && *found == id);
  list.erase(found);
}

void leave_line(book& b, task_row const& row) {
  each_place(row, [&](office_no office, door at) {
    b.lines.at(office).remove(row.wish().user, at, row.wish().type, entry_of(row));
  });
}

void leave_terminal(book& b, task_row const& row) {
  auto* const terminal = b.terminals.find(row.terminal);
  CHECK(terminal != nullptr);
  auto const was_queued = row.where == whereabouts::queued;
  erase_sorted(was_queued ? terminal->queued : terminal->running, row.id());
  (was_queued ? b.due.queues : b.due.leases).remove(row.due, row.id());
  b.terminals.recount(*terminal);
}

}  // namespace

waiting_task entry_of(task_row const& row) {
  constexpr auto kStep = std::int64_t{60'000};  // a minute of waiting
  return {row.accepted_at.time_since_epoch().count() + row.wish().priority * kStep, row.id(),
          row.shunned};
}

void set_state(book& b, task_row& row, task_state next, instant at) {
  auto const could_expire = row.can_expire();
  if (!row.sums_up()) {
    --b.in_state[index_of(row.state)];
    ++b.in_state[index_of(next)];
  }
  row.state = next;
  row.since = at;
  if (could_expire && !row.can_expire()) {
    b.due.deadlines.remove(row.wish().deadline, row.id());
  } else if (!could_expire && row.can_expire()) {
    b.due.deadlines.add(row.wish().deadline, row.id());
  }
}

void take_out(book& b, task_row& row) {
  switch (row.where) {
    case whereabouts::nowhere:
      break;
    case whereabouts::in_line:
      leave_line(b, row);
      break;
    case whereabouts::resting:
      b.due.rests.remove(row.due, row.id());
      break;
    case whereabouts::queued:
    case whereabouts::leased:
      leave_terminal(b, row);
      break;
  }
  row.where = whereabouts::nowhere;
}

void put_in_line(book& b, task_row& row) {
  CHECK(row.where == whereabouts::nowhere);
  row.where = whereabouts::in_line;
  each_place(row, [&](office_no office, door at) {
    b.lines[office].add(row.wish().user, at, row.wish().type, entry_of(row));
  });
}

void put_to_rest(book& b, task_row& row, instant until) {
  CHECK(row.where == whereabouts::nowhere);
  row.where = whereabouts::resting;
  row.due = until;
  b.due.rests.add(until, row.id());
}

void put_in_queue(book& b, task_row& row, terminal_row& terminal, instant until) {
  CHECK(row.where == whereabouts::nowhere);
  row.where = whereabouts::queued;
  row.terminal = terminal.id;
  row.due = until;
  insert_sorted(terminal.queued, row.id());
  b.due.queues.add(until, row.id());
  b.terminals.recount(terminal);
}

void put_under_lease(book& b, task_row& row, terminal_row& terminal, instant until) {
  CHECK(row.where == whereabouts::nowhere);
  row.where = whereabouts::leased;
  row.terminal = terminal.id;
  row.due = until;
  insert_sorted(terminal.running, row.id());
  b.due.leases.add(until, row.id());
  b.terminals.recount(terminal);
}

void put_off(book& b, task_row& row, instant until) {
  CHECK(row.where == whereabouts::queued || row.where == whereabouts::leased);
  auto& list = row.where == whereabouts::queued ? b.due.queues : b.due.leases;
  list.move(row.due, row.id(), until);
  row.due = until;
}

}  // namespace chepiao::agency
