#pragma once

#include "agency/dispatch/event.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sqlite.h"

namespace chepiao::bureau {

// Sums of the tasks that ended, by the hour.
class hour_lines {
 public:
  explicit hour_lines(sqlite::connection&);
  // `task` as it was before.
  void enter(moment const&, agency::task_ended const&, task_row const& task);

 private:
  sqlite::statement add_;
};

}  // namespace chepiao::bureau
