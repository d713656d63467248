#include "agency/tasks/task_lines.h"

#include <fmt/format.h>

#include "platform/base/check.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

// A terminal that only looks does not change what is known of the task.
agency::task_state state_in(agency::task_mode mode, agency::task_state executing) {
  return mode == agency::task_mode::verify ? agency::task_state::uncertain : executing;
}

}  // namespace

constinit std::string_view const kTaskColumns =
    "id, user, type, source, state, priority, terminal, office, pnr, request_id, part_of, parts, "
    "lease, attempts, fee, fare_most, fee_paid, fare_paid, tickets, deadline, created_at, "
    "assigned_at, started_at, ended_at, since";

task_row task_in(sql::statement const& row) {
  auto out = task_row{};
  read_row(row, out.id, out.user, out.type, out.source, out.state, out.priority, out.terminal,
           out.office, out.pnr, out.request_id, out.part_of, out.parts, out.lease, out.attempts,
           out.fee, out.fare_most, out.fee_paid, out.fare_paid, out.tickets, out.deadline,
           out.created_at, out.assigned_at, out.started_at, out.ended_at, out.since);
  return out;
}

task_lines::task_lines(sql::connection& db)
    : find_{db.prepare(fmt::format("SELECT {}, held FROM tasks WHERE id = ?", kTaskColumns))},
      filing_{db.prepare("SELECT source, request_id FROM filings WHERE task = ?")},
      accept_{db.prepare(
          "INSERT INTO tasks (id, user, type, source, state, priority, pnr, request_id, part_of, "
          "parts, fee, fare_most, deadline, created_at, since, held, request, fingerprint) "
          "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")},
      assign_{
          db.prepare("UPDATE tasks SET state = ?1, terminal = ?2, assigned_at = ?3, since = ?3, "
                     "office = (SELECT office FROM terminals WHERE id = ?2) WHERE id = ?4")},
      return_{db.prepare("UPDATE tasks SET terminal = ?1, "
                         "office = (SELECT office FROM terminals WHERE id = ?1) WHERE id = ?2")},
      release_{db.prepare("UPDATE tasks SET state = ?, since = ? WHERE id = ?")},
      take_{db.prepare(
          "UPDATE tasks SET state = ?1, terminal = ?2, lease = ?3, attempts = attempts + 1, "
          "started_at = coalesce(started_at, ?4), since = ?4 WHERE id = ?5")},
      rank_{db.prepare("UPDATE tasks SET priority = ? WHERE id = ?")},
      end_{db.prepare(
          "UPDATE tasks SET state = ?1, terminal = iif(?2 = 0, terminal, ?2), "
          "pnr = coalesce(?3, pnr), tickets = ?4, fee_paid = ?5, fare_paid = ?6, ended_at = ?7, "
          "since = ?7 WHERE id = ?8")},
      begin_attempt_{db.prepare(
          "INSERT INTO attempts (task, lease, terminal, mode, taken_at) VALUES (?, ?, ?, ?, ?)")},
      end_attempt_{db.prepare("UPDATE attempts SET ended_at = ?, state = ?, reason = ? "
                              "WHERE task = ? AND ended_at IS NULL")},
      write_{db.prepare("INSERT INTO timeline VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")} {}

task_lines::known_task task_lines::find(agency::task_id task) {
  auto const cleared = reset_after{find_};
  CHECK(fill(find_, task).step());
  return {.row = task_in(find_), .held = value_at<agency::fine_units>(find_, 25)};
}

void task_lines::return_to(agency::task_id task, agency::terminal_id terminal) {
  fill(return_, terminal, task).run();
}

void task_lines::write(moment& when, agency::task_id task, task_event_row const& row) {
  fill(write_, task, when.seq(), when.next_number(), when.at(), row.what, row.state, row.terminal,
       row.lease, row.mode, row.reason, row.candidates, row.score, row.staff)
      .run();
}

void task_lines::enter(moment& when, agency::task_accepted const& e, agency::fine_units held) {
  auto source = task_source::api;
  auto request_id = std::string{};
  {
    auto const cleared = reset_after{filing_};
    if (fill(filing_, e.part_of.value_or(e.task)).step()) {
      read_row(filing_, source, request_id);
    }
  }
  auto const& wish = e.wish;
  auto const state = e.parts > 0 ? agency::task_state::running : agency::task_state::pending;
  // The parts of a task have the request of the whole.
  auto const request = e.part_of ? std::nullopt : std::optional{wish.request};
  fill(accept_, e.task, wish.user, wish.type, source, state, wish.priority, wish.pnr, request_id,
       e.part_of, e.parts, wish.fee, wish.fare_most, wish.deadline, when.at(), when.at(), held,
       request, wish.fingerprint)
      .run();
  write(when, e.task, {.what = task_step::accepted, .state = state});
}

void task_lines::enter(moment& when, agency::task_assigned const& e) {
  auto const state = state_in(e.mode, agency::task_state::assigned);
  fill(assign_, state, e.terminal, when.at(), e.task).run();
  write(when, e.task,
        {.what = task_step::assigned,
         .state = state,
         .terminal = e.terminal,
         .mode = e.mode,
         .candidates = e.candidates,
         .score = e.score,
         .staff = e.staff});
}

void task_lines::enter(moment& when, agency::task_released const& e) {
  fill(release_, e.now, when.at(), e.task).run();
  fill(end_attempt_, when.at(), std::optional<agency::task_state>{}, e.why, e.task).run();
  write(when, e.task, {.what = task_step::released, .state = e.now, .reason = e.why});
}

void task_lines::enter(moment& when, agency::task_taken const& e) {
  auto const state = state_in(e.mode, agency::task_state::running);
  fill(take_, state, e.terminal, e.lease, when.at(), e.task).run();
  fill(begin_attempt_, e.task, e.lease, e.terminal, e.mode, when.at()).run();
  write(when, e.task,
        {.what = task_step::taken,
         .state = state,
         .terminal = e.terminal,
         .lease = e.lease,
         .mode = e.mode});
}

void task_lines::enter(moment& when, agency::task_ranked const& e) {
  fill(rank_, e.priority, e.task).run();
  write(when, e.task, {.what = task_step::ranked, .score = e.priority, .staff = e.staff});
}

void task_lines::enter(moment& when, agency::cancel_asked const& e) {
  write(when, e.task, {.what = task_step::cancel_asked});
}

void task_lines::enter(moment& when, agency::task_ended const& e) {
  fill(end_, e.state, e.terminal, e.pnr, e.tickets, e.fee, e.fare, when.at(), e.task).run();
  fill(end_attempt_, when.at(), e.state, std::optional<agency::task_state>{}, e.task).run();
  write(when, e.task,
        {.what = task_step::ended, .state = e.state, .terminal = e.terminal, .staff = e.staff});
}

void task_lines::enter(moment& when, agency::late_result const& e) {
  write(when, e.task, {.what = task_step::late_result, .terminal = e.terminal, .lease = e.lease});
}

}  // namespace chepiao::bureau
