#pragma once

#include <optional>
#include <string_view>

#include "agency/dispatch/event.h"
#include "agency/dispatch/money.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// "id, user, ...": what task_in() reads, of the table tasks.
extern std::string_view const kTaskColumns;
task_row task_in(sql::statement const&);

// Tasks, their timelines and attempts, as they follow from the journal.
class task_lines {
 public:
  explicit task_lines(sql::connection&);

  struct known_task {
    task_row row;
    agency::fine_units held{};
  };
  // CHECKs that there is one: it was accepted.
  known_task find(agency::task_id);
  // Puts the task back at this terminal and its office.
  void return_to(agency::task_id, agency::terminal_id);

  void enter(moment&, agency::task_accepted const&, agency::fine_units held);
  void enter(moment&, agency::task_assigned const&);
  void enter(moment&, agency::task_released const&);
  void enter(moment&, agency::task_taken const&);
  void enter(moment&, agency::task_ranked const&);
  void enter(moment&, agency::cancel_asked const&);
  void enter(moment&, agency::task_ended const&);
  void enter(moment&, agency::late_result const&);

 private:
  void write(moment&, agency::task_id, task_event_row const&);

  sql::statement find_;
  sql::statement filing_;
  sql::statement accept_;
  sql::statement assign_;
  sql::statement return_;
  sql::statement release_;
  sql::statement take_;
  sql::statement rank_;
  sql::statement end_;
  sql::statement begin_attempt_;
  sql::statement end_attempt_;
  sql::statement write_;
};

}  // namespace chepiao::bureau
