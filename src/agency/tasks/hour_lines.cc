#include "agency/tasks/hour_lines.h"

#include <map>
#include <utility>
#include <vector>

#include "agency/tasks/task_sums.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kRecentSumsMax = std::size_t{2048};  // packing them takes a few milliseconds
constexpr auto kCountSumsEvery = 128U;              // by task id, so that a rebuild packs alike

}  // namespace

hour_lines::hour_lines(sql::connection& db)
    : db_{db},
      add_{db.prepare(
          "INSERT INTO recent_sums AS s "
          "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, 1, ?8, ?9, ?10, ?11, ?12, ?13, ?14) "
          "ON CONFLICT (quarter, user, terminal, office, type, source, outcome) DO UPDATE "
          "SET tasks = s.tasks + 1, attempts = s.attempts + ?8, tickets = s.tickets + ?9, "
          "fee = s.fee + ?10, fare = s.fare + ?11, begun = s.begun + ?12, "
          "waited = s.waited + ?13, worked = s.worked + ?14")},
      count_for_user_{
          db.prepare("INSERT INTO user_hours VALUES (?, ?, 1) "
                     "ON CONFLICT (user, hour) DO UPDATE SET tasks = user_hours.tasks + 1")} {}

void hour_lines::pack_when_many() {
  {
    auto count = db_.prepare("SELECT count(*) FROM recent_sums");
    if (!count.step() || value_at<std::size_t>(count, 0) < kRecentSumsMax) {
      return;
    }
  }
  auto blobs = std::map<std::int64_t, std::vector<std::byte>>{};
  auto rows = db_.prepare(
      "SELECT * FROM recent_sums ORDER BY quarter, user, terminal, office, type, source, outcome");
  while (rows.step()) {
    auto const sum = recent_sum_in(rows);
    pack_sum(blobs[sum.key.quarter], sum);
  }
  for (auto const& [quarter, blob] : blobs) {
    run_once(db_, "INSERT INTO packed_sums (quarter, sums) VALUES (?, ?)", quarter, blob);
  }
  db_.execute("DELETE FROM recent_sums");
}

void hour_lines::enter(moment const& when, agency::task_ended const& e, task_row const& task) {
  if (std::to_underlying(e.task) % kCountSumsEvery == 0) {
    pack_when_many();
  }
  if (task.parts > 0) {  // its parts are counted
    return;
  }
  auto const hour = std::chrono::floor<std::chrono::hours>(when.at()).time_since_epoch().count();
  auto const quarter = std::chrono::floor<quarter_hours>(when.at()).time_since_epoch().count();
  auto const terminal = e.terminal == agency::terminal_id{} ? task.terminal : e.terminal;
  auto const begun = task.started_at.has_value();
  auto const waited = begun ? *task.started_at - task.created_at : milliseconds{0};
  auto const worked = begun ? when.at() - *task.started_at : milliseconds{0};
  fill(count_for_user_, task.user, hour).run();
  fill(add_, quarter, task.user, terminal, task.office ? office_key(*task.office) : 0, task.type,
       task.source, e.state, task.attempts, e.tickets, e.fee, e.fare, begun, waited.count(),
       worked.count())
      .run();
}

}  // namespace chepiao::bureau
