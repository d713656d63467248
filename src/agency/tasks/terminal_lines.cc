#include "agency/tasks/terminal_lines.h"

#include "agency/tasks/terminal_desk.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

terminal_lines::terminal_lines(sql::connection& db)
    : put_{db.prepare(
          "INSERT INTO terminals (id, office, team, types, slots, queue_max, weight, mode, since, "
          "is_simple) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT (id) DO UPDATE "
          "SET office = ?2, "
          "team = ?3, types = ?4, slots = ?5, queue_max = ?6, weight = ?7, mode = ?8, is_simple = "
          "?10")},
      seen_{db.prepare("UPDATE terminals SET is_online = ?, since = ? WHERE id = ?")},
      event_{db.prepare(
          "INSERT INTO terminal_events SELECT ?, id, ?, ?, mode FROM terminals WHERE id = ?")},
      done_{db.prepare(
          "UPDATE terminals SET done = done + ?, failed = failed + ?, produced = produced + ?, "
          "ticketed = ticketed + ? WHERE id = ?")},
      pnr_{db.prepare("INSERT INTO terminal_pnrs VALUES (?, ?, ?, ?, ?, ?, ?)")},
      late_report_{db.prepare("UPDATE attempts SET ended_at = ?, state = ?, reason = NULL "
                              "WHERE task = ? AND lease = ?")} {}

void terminal_lines::enter(moment& when, agency::terminal_put const& e) {
  auto const& terms = e.terms;
  fill(put_, e.terminal, terms.office, terms.group, terms.types.to_ulong(), terms.slots,
       terms.queue_max, terms.weight, terms.mode, when.at(), terms.is_simple)
      .run();
  fill(event_, when.next_number(), when.at(), terminal_step::put, e.terminal).run();
}

void terminal_lines::enter(moment& when, agency::terminal_seen const& e) {
  fill(seen_, e.is_online, when.at(), e.terminal).run();
  auto const what = e.is_online ? terminal_step::online : terminal_step::offline;
  fill(event_, when.next_number(), when.at(), what, e.terminal).run();
}

void terminal_lines::enter(moment& when, agency::task_ended const& e, task_row const& task) {
  if (e.terminal == agency::terminal_id{}) {
    return;
  }
  if (e.late_lease) {  // the attempt had a result after all, which is the one to show
    fill(late_report_, when.at(), e.state, e.task, *e.late_lease).run();
  }
  auto const is_done = e.state == agency::task_state::done;
  auto const pnr = e.pnr ? e.pnr : task.pnr;
  auto const produced = is_done && e.pnr && task.type == agency::task_type::book_pnr;
  auto const ticketed = is_done && pnr && e.tickets > 0;
  auto const note = [&](pnr_use use) {
    fill(pnr_, when.next_number(), e.terminal, use, pnr, e.task, e.tickets, when.at()).run();
  };
  fill(done_, is_done, e.state == agency::task_state::failed, produced, ticketed, e.terminal).run();
  if (produced) {
    note(pnr_use::produced);
  }
  if (ticketed) {
    note(pnr_use::ticketed);
  }
}

}  // namespace chepiao::bureau
