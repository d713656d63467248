#pragma once

#include "agency/dispatch/event.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sqlite.h"

namespace chepiao::bureau {

// Terminals, their history and what they produced, as they follow from the journal.
class terminal_lines {
 public:
  explicit terminal_lines(sqlite::connection&);

  void enter(moment&, agency::terminal_put const&);
  void enter(moment&, agency::terminal_seen const&);
  // `task` as it was before.
  void enter(moment&, agency::task_ended const&, task_row const& task);

 private:
  sqlite::statement put_;
  sqlite::statement seen_;
  sqlite::statement event_;
  sqlite::statement done_;
  sqlite::statement pnr_;
  sqlite::statement late_report_;
};

}  // namespace chepiao::bureau
