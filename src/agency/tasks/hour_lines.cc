#include "agency/tasks/hour_lines.h"

#include <string_view>

#include "platform/db/values.h"

namespace chepiao::bureau {

hour_lines::hour_lines(sqlite::connection& db)
    : add_{db.prepare(
          "INSERT INTO hours VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, 1, ?8, ?9, ?10, ?11, ?12, ?13, "
          "?14) "
          "ON CONFLICT DO UPDATE SET tasks = tasks + 1, attempts = attempts + ?8, "
          "tickets = tickets + ?9, fee = fee + ?10, fare = fare + ?11, begun = begun + ?12, "
          "waited = waited + ?13, worked = worked + ?14")} {}

void hour_lines::enter(moment const& when, agency::task_ended const& e, task_row const& task) {
  if (task.parts > 0) {  // its parts are counted
    return;
  }
  auto const hour = std::chrono::floor<std::chrono::hours>(when.at()).time_since_epoch().count();
  auto const terminal = e.terminal == agency::terminal_id{} ? task.terminal : e.terminal;
  auto const begun = task.started_at.has_value();
  auto const waited = begun ? *task.started_at - task.created_at : milliseconds{0};
  auto const worked = begun ? when.at() - *task.started_at : milliseconds{0};
  fill(add_, hour, task.user, terminal, task.office ? task.office->text() : std::string_view{},
       task.type, task.source, e.state, task.attempts, e.tickets, e.fee, e.fare, begun,
       waited.count(), worked.count())
      .run();
}

}  // namespace chepiao::bureau
