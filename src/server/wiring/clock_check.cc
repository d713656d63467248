#include "server/wiring/clock_check.h"

#include <algorithm>

#include <spdlog/spdlog.h>

#include "platform/db/mount.h"
#include "platform/runtime/job_record.h"

namespace chepiao::app {

clock_check::clock_check(module_environment const& env,
                         guarded_clock& time,
                         journal::position const& journal_end) {
  if (&env.time != &time || journal_end.seq == 0 || postgres::find_mount(env.config.folder)) {
    return;
  }
  // A server that sells nothing adds nothing to the journal, but it runs its jobs every day.
  auto last_job = instant{};
  for (auto const& [name, history] : read_job_histories(env.files, env.config.folder / "jobs")) {
    last_job = std::max(last_job, history.started_at);
  }
  time.check_against({.journal_end = journal_end.at, .last_run = last_job},
                     std::chrono::days{env.config.arguments.clock_gap_days});
  if (time.status() == clock_status::unconfirmed) {
    spdlog::error(
        "the system clock says {}, but this server last ran at {}. Nothing is sold until you "
        "correct the clock, or confirm it on the dashboard or with `chepiao clock confirm --data "
        "{}`",
        to_rfc3339_utc(time.system_time()), to_rfc3339_utc(time.now()), env.config.folder.string());
  } else if (time.status() == clock_status::behind) {
    spdlog::warn(
        "the system clock says {}, but the journal ends at {}. Orders are decided at the journal's "
        "time until the clock has reached it; correct the clock if it is wrong",
        to_rfc3339_utc(time.system_time()), to_rfc3339_utc(journal_end.at));
  }
}

}  // namespace chepiao::app
