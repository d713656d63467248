#pragma once

#include "agency/dispatch/event.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Terminals, their history and what they produced, as they follow from the journal.
class terminal_lines {
 public:
  explicit terminal_lines(sql::connection&);

  void enter(moment&, agency::terminal_put const&);
  void enter(moment&, agency::terminal_seen const&);
  // `task` as it was before.
  void enter(moment&, agency::task_ended const&, task_row const& task);

 private:
  sql::statement put_;
  sql::statement seen_;
  sql::statement event_;
  sql::statement done_;
  sql::statement pnr_;
  sql::statement late_report_;
};

}  // namespace chepiao::bureau
