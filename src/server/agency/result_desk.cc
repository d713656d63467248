#include <utility>

#include "agency/service/cloud.h"
#include "agency/tasks/terminal_talk.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/agency/wanted_rows.h"
#include "server/common/query.h"

// Results that are too long to stand in a task.

namespace chepiao::api::cloud {

result<told> get_task_result(asking const& a) {
  auto const task = TRY(task_in(a));
  auto const start = TRY(
      query_number(a.request, "offset", {.least = 0, .most = bureau::kResultMax, .otherwise = 0}));
  return told{.body = result_part_of(a.all, task.id, start)};
}

}  // namespace chepiao::api::cloud
