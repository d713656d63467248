#include <algorithm>

#include "agency/dispatch/aftermath.h"
#include "agency/dispatch/decide.h"
#include "agency/dispatch/limits.h"

namespace chepiao::agency {
namespace {

using outcome = report_task::outcome;

bool is_live(task_row const& row, report_task const& said, instant now) {
  return row.where == whereabouts::leased && row.terminal == said.terminal &&
         said.lease == row.lease && (now < row.due || row.was_taken_by_simple());
}

// Somebody has looked and seen nothing, or the terminal itself had said so: one of them is
// mistaken.
bool was_done_after_all(task_row const& row, report_task const& said) {
  return said.says == outcome::done && !is_read(row.wish().type) && row.is_yet_to_begin() &&
         row.attempts > 0;
}

// A terminal says that it was done. Who has just seen nothing may have looked before.
bool is_doubted(task_row const& row) {
  return row.late.count > 0 && row.late.says == outcome::done && row.checks == 0;
}

// When the tickets that it tells of were paid for with another task.
std::optional<instant> paid_before(book const& b, task_row const& row, report_task const& said) {
  return said.says != outcome::done ? std::nullopt
                                    : std::max(b.ticketed.paid_at(row), said.paid_before);
}

// A report that does not count. The same one again leaves no second trace.
decision not_counted(book const& b, task_row const& row, report_task const& said, instant now) {
  auto const lease = said.lease.value_or(lease_id{});
  auto const is_done =
      said.says == outcome::done && (row.state == task_state::done || !paid_before(b, row, said));
  if (lease != lease_id{} && lease == row.closed.lease && row.closed.said_done == is_done) {
    return {.happened = {}, .answer = report_standing::repeated};
  }
  auto out = decision{.happened = {}, .answer = report_standing::late};
  auto const is_known = row.late.count > 0 && row.late.terminal == said.terminal &&
                        row.late.lease == lease && row.late.says == said.says;
  if (!is_known && row.late.count < kLateResultsMax) {
    out.happened.emplace_back(late_result{said.task, said.terminal, said.lease, said.says});
    if (was_done_after_all(row, said)) {  // before it is done twice, somebody looks again
      auto const is_manual = row.was_taken_by_simple();
      out.happened.emplace_back(
          task_released{.task = row.id(),
                        .why = task_released::reason::cannot_tell,
                        .now = is_manual ? task_state::manual : task_state::uncertain,
                        .retry_at = is_manual ? instant{} : now + b.rules.calm});
    }
  }
  return out;
}

// Charging less would give tickets away, and charging more is not what the user agreed to.
bool has_unclear_fare(task_row const& row, report_task const& said) {
  return holds_fare(row.wish().type) && (said.is_fare_missing || said.fare > row.wish().fare_most);
}

task_ended done_as(task_row const& row, report_task const& said) {
  return {.task = row.id(),
          .state = task_state::done,
          .terminal = said.terminal,
          .pnr = said.pnr,
          .tickets = said.tickets,
          .fare = std::clamp(said.fare, fine_units{}, row.wish().fare_most)};
}

// Who finds tickets there says that it failed. They may be those of this very task: somebody had
// begun it, and was not heard again.
bool may_have_own_tickets(task_row const& row) {
  return holds_fare(row.wish().type) &&
         (row.attempts > 1 || (row.late.count > 0 && row.late.says == outcome::done));
}

void fail(book const& b, task_row const& row, events& out) {
  auto const state = row.is_to_be_cancelled ? task_state::cancelled : task_state::failed;
  end_task(b, row, {.task = row.id(), .state = state, .terminal = row.terminal}, out);
}

// The same tickets are not paid for twice. Whoever only looked, or was at work when they were paid
// for, has found those of the other task. Else they may have been bought once more.
void find_paid(book const& b, task_row const& row, instant paid_at, events& out) {
  if (row.mode == task_mode::verify || paid_at >= row.taken_at) {
    fail(b, row, out);
  } else {
    out.push_back(task_released{
        .task = row.id(), .why = task_released::reason::cannot_tell, .now = task_state::manual});
  }
}

// A simple terminal names no lease, so it means its own. Its writes are never tried again.
report_task as_meant(task_row const& row, report_task said) {
  if (row.simple_terminal == said.terminal) {
    said.lease = said.lease.value_or(row.lease);
    auto const asks_for_retry = said.says == outcome::try_later || said.says == outcome::not_done;
    if (asks_for_retry && !is_read(row.wish().type)) {
      said.says = outcome::failed;
    }
  }
  return said;
}

// The end that a simple terminal's report brings after its lease, if no terminal has taken the task
// since and nothing casts doubt on the report.
std::optional<task_ended> late_end(book const& b, task_row const& row, report_task const& said) {
  if (row.simple_terminal != said.terminal || said.lease != row.lease || is_over(row.state)) {
    return std::nullopt;
  }
  auto out = done_as(row, said);
  if (said.says == outcome::failed && !row.is_yet_to_begin() && !may_have_own_tickets(row)) {
    out = {.task = row.id(),
           .state = row.is_to_be_cancelled ? task_state::cancelled : task_state::failed,
           .terminal = said.terminal};
  } else if (said.says != outcome::done || paid_before(b, row, said) ||
             has_unclear_fare(row, said)) {
    return std::nullopt;
  }
  out.late_lease = row.lease;
  return out;
}

}  // namespace

result<decision> decide(book const& b, report_task const& report, instant now) {
  auto const* const row = b.tasks.find(report.task);
  if (row == nullptr) {
    return refuse(refusal_code::unknown_job);
  }
  if (b.terminals.find(report.terminal) == nullptr) {
    return refuse(refusal_code::not_found);
  }
  auto const said = as_meant(*row, report);
  auto out = decision{.happened = {}, .answer = report_standing::counted};
  if (!is_live(*row, said, now)) {
    auto const end = late_end(b, *row, said);
    if (!end) {
      return not_counted(b, *row, said, now);
    }
    end_task(b, *row, *end, out.happened);
    return out;
  }
  auto const is_check = row->mode == task_mode::verify;
  using enum task_released::reason;
  switch (said.says) {
    case outcome::done:
      if (auto const paid_at = paid_before(b, *row, said)) {
        find_paid(b, *row, *paid_at, out.happened);
      } else if (has_unclear_fare(*row, said)) {
        out.happened.emplace_back(
            task_released{.task = row->id(), .why = fare_unclear, .now = task_state::manual});
      } else {
        end_task(b, *row, done_as(*row, said), out.happened);
      }
      break;
    case outcome::not_done:
      is_check&& is_doubted(*row)
          ? nobody_knows(b, *row, cannot_tell, now, out.happened)
          : nothing_was_done(b, *row, is_check ? not_done : not_now, now, out.happened);
      break;
    case outcome::failed:
      // Who only looked cannot have failed to do it.
      is_check || may_have_own_tickets(*row) ? nobody_knows(b, *row, cannot_tell, now, out.happened)
                                             : fail(b, *row, out.happened);
      break;
    case outcome::try_later:
      is_check ? nobody_knows(b, *row, cannot_tell, now, out.happened)
               : nothing_was_done(b, *row, not_now, now, out.happened);
      break;
    case outcome::cannot_tell:
      nobody_knows(b, *row, cannot_tell, now, out.happened);
      break;
  }
  return out;
}

}  // namespace chepiao::agency
