#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/failure.h"
#include "platform/runtime/job_board.h"
#include "platform/text/json_text.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/projector.h"
#include "server/console/dashboard/dashboard_parts.h"

namespace chepiao::api::admin {
namespace {

void append_disk_space(std::string& out, std::filesystem::path const& folder) {
  auto failed = std::error_code{};
  auto const space = std::filesystem::space(folder, failed);
  out += failed ? "null"
                : fmt::format(R"({{"free_bytes":{},"total_bytes":{}}})", space.available,
                              space.capacity);
}

void append_damaged_stores(std::string& out, std::filesystem::path const& folder) {
  auto failed = std::error_code{};
  auto const prefix = (std::filesystem::canonical(folder, failed) / "").string();
  out += '[';
  for (auto const& file : reported_failures().damaged_files) {
    if (file.starts_with(prefix)) {
      out += out.back() == '[' ? "" : ",";
      append_quoted(out, file.substr(prefix.size()));
    }
  }
  out += ']';
}

void append_failed_jobs(std::string& out, std::vector<job_view> const& jobs) {
  out += '[';
  for (auto const& each : jobs) {
    if (each.history.outcome == job_outcome::failed) {
      out += out.back() == '[' ? "" : ",";
      append_quoted(out, each.name);
    }
  }
  out += ']';
}

void append_last_backup(std::string& out,
                        timetable const& schedule,
                        std::vector<job_view> const& jobs) {
  auto const job = std::ranges::find(jobs, "backup", &job_view::name);
  if (job == jobs.end() || job->history.outcome == job_outcome::never_ran) {
    out += fmt::format(R"({{"status":"{}","ended_at":null}})",
                       job == jobs.end() ? "not_scheduled" : "never_ran");
    return;
  }
  auto const& last = job->history;
  out += fmt::format(R"({{"status":"{}","ended_at":)",
                     last.outcome == job_outcome::done ? "done" : "failed");
  append_time(out, last.ended_at, schedule.operator_offset(last.ended_at));
  out += '}';
}

}  // namespace

void append_health_part(std::string& out, dashboard_dependencies const& deps, instant) {
  auto const journal = deps.sales.figures();
  auto const projected = std::min(deps.projection.applied_seq(), journal.durable_seq);
  auto const jobs = deps.jobs.list();
  out += fmt::format(R"({{"journal":{{"position":{},"storage_full":{},"commands_waiting":{},)"
                     R"("failed_snapshots":{}}},)",
                     journal.durable_seq, json_bool(journal.storage_full), journal.queue_depth,
                     journal.snapshots_failed);
  out += fmt::format(R"("order_store":{{"lag_rows":{},"failures":{},"stopped":{}}},)",
                     journal.durable_seq - projected, deps.projection.failures(),
                     json_bool(deps.projection.has_given_up()));
  out += fmt::format(R"("reporting_store":{{"lag_rows":{},"failures":{}}},"disk":)",
                     deps.reporting.lag_rows(), deps.reporting.failures());
  append_disk_space(out, deps.data_folder);
  out += R"(,"damaged_stores":)";
  append_damaged_stores(out, deps.data_folder);
  out += R"(,"failed_jobs":)";
  append_failed_jobs(out, jobs);
  out += R"(,"backup":)";
  append_last_backup(out, deps.catalog.schedule(), jobs);
  out += '}';
}

}  // namespace chepiao::api::admin
