#include "agency/tasks/ticket_payments.h"

#include "agency/dispatch/task.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kNameKept = std::chrono::days{180};

}  // namespace

std::optional<instant> tickets_paid_at(sql::connection& db, agency::task_id task, instant now) {
  auto query = db.prepare(
      "SELECT max(other.ended_at) FROM tasks mine "
      "JOIN tasks other INDEXED BY tasks_by_pnr ON other.pnr = mine.pnr "
      "WHERE mine.id = ?1 AND mine.type = ?2 AND other.id <> ?1 AND other.type = ?2 "
      "AND other.parts = 0 AND other.state = ?3 AND other.ended_at > ?4");
  fill(query, task, agency::task_type::issue_ticket, agency::task_state::done, now - kNameKept)
      .step();
  return value_at<std::optional<instant>>(query, 0);
}

}  // namespace chepiao::bureau
