#include <fmt/format.h>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "contract/maintenance.h"
#include "platform/runtime/job_board.h"
#include "server/console/audit_snapshots.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

std::string_view job_outcome_name(job_outcome outcome) {
  switch (outcome) {
    case job_outcome::never_ran:
      return "never_ran";
    case job_outcome::done:
      return "done";
    case job_outcome::failed:
      return "failed";
  }
  std::unreachable();
}

contract::Job daily_job_json(timetable const& schedule, job_view const& job) {
  auto const time_if = [&](bool is_known, instant at) {
    return is_known ? std::optional{contract::timestamp{at, schedule.operator_offset(at)}}
                    : std::nullopt;
  };
  auto const& history = job.history;
  auto const minutes = job.at.count() / 60;
  return {.name = job.name,
          .text_zh = job.text_zh,
          .text_en = job.text_en,
          .daily_at = fmt::format("{:02}:{:02}", minutes / 60, minutes % 60),
          .paused = history.is_paused,
          .running = job.is_running,
          .next_run_at = time_if(!history.is_paused, job.next),
          .started_at = time_if(history.started_at != instant{}, history.started_at),
          .ended_at = time_if(history.ended_at != instant{}, history.ended_at),
          .outcome = job_outcome_name(history.outcome),
          .said = history.said};
}

result<contract::Jobs> list_daily_jobs(request_context const& c) {
  return contract::Jobs{contract::list_of(
      c.jobs.list(), [&](auto const& each) { return daily_job_json(c.schedule, each); })};
}

auto daily_job_handler(result<job_view> (job_board::*change)(std::string_view),
                       std::function<void()> const& wake) {
  return [change, wake](request_context const& c) -> result<contract::Job> {
    auto const job = TRY((c.jobs.*change)(c.path()));
    if (wake) wake();
    return daily_job_json(c.schedule, job);
  };
}

}  // namespace

std::string job_snapshot(timetable const& schedule, job_board& jobs, std::string_view name) {
  for (auto const& each : jobs.list()) {
    if (each.name == name) return contract::to_json(daily_job_json(schedule, each));
  }
  return "";
}

void add_job_endpoints(endpoint_table& table, std::function<void()> const& wake_jobs) {
  auto const audit = audit_hooks{
      [](request_context const& c) { return job_snapshot(c.schedule, c.jobs, c.path()); }};
  table.add<op::listJobs>(list_daily_jobs);
  table.add<op::runJob>(daily_job_handler(&job_board::ask_for, wake_jobs), audit);
  table.add<op::pauseJob>(daily_job_handler(&job_board::pause, {}), audit);
  table.add<op::resumeJob>(daily_job_handler(&job_board::resume, wake_jobs), audit);
}

}  // namespace chepiao::api::console
