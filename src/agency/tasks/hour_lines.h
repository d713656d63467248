#pragma once

#include "agency/dispatch/event.h"
#include "agency/tasks/moment.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Sums of the tasks that ended; task_sums.h describes how they are stored.
class hour_lines {
 public:
  explicit hour_lines(sql::connection&);
  // `task` as it was before.
  void enter(moment const&, agency::task_ended const&, task_row const& task);

 private:
  void pack_when_many();

  sql::connection& db_;
  sql::statement add_;
  sql::statement count_for_user_;
};

}  // namespace chepiao::bureau
