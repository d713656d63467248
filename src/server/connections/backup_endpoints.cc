#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>

#include <spdlog/spdlog.h>

#include "contract/connections.h"
#include "platform/base/enum_table.h"
#include "platform/runtime/job_board.h"
#include "server/common/connection_refusals.h"
#include "server/connections/endpoints.h"
#include "server/connections/service.h"
#include "server/endpoint/endpoint_table.h"
#include "server/middleware/view_audit.h"
#include "server/storage/backup_repository.h"
#include "server/storage/tar_archive.h"

namespace chepiao::app::connections {
namespace {

constexpr auto kBackupsListedMax = std::size_t{100};
// Small enough for a slow connection to take within the server's write deadline.
constexpr auto kArchivePartBytes = std::size_t{2} << 20U;

constexpr auto kGenerationNames =
    std::to_array<std::string_view>({"extra", "daily", "weekly", "monthly"});
constexpr auto kRepositoryStateNames =
    std::to_array<std::string_view>({"ready", "missing", "foreign"});

api::contract::Backups backups_json(api::request_context const& c,
                                    backup_plan const& plan,
                                    backup_repository const& repository) {
  // Read first, so that a backup that has ended is in the list.
  auto const run = c.jobs.view_of("backup").value_or(job_view{});
  // A new schedule makes the job due at once, and its thread may not have begun yet.
  auto const is_due = plan.daily_at && !run.history.is_paused && run.next <= c.time.now();
  auto const& folder = plan.folder;
  auto out =
      api::contract::Backups{.folder = folder.string(),
                             .folder_state = enum_entry(kRepositoryStateNames, repository.state()),
                             .kept = {.days = plan.days_kept,
                                      .weeks = plan.weeks_kept,
                                      .months = plan.months_kept,
                                      .extra = kExtraBackupsKept},
                             .running = run.is_running || is_due,
                             .backups = {}};
  if (run.history.outcome == job_outcome::failed) out.failure = run.history.said;
  for (auto const& [name, verdict] : repository.list(c.time.now())) {
    if (out.backups.size() == kBackupsListedMax) break;
    try {
      out.backups.push_back({.name = name,
                             .made_at = c.local(backup_folder::time_of(name)),
                             .generation = enum_entry(kGenerationNames, verdict.generation),
                             .size = tar_archive{folder / name}.size()});
    } catch (std::filesystem::filesystem_error const& e) {  // the job may be deleting it
      if (e.code() != std::errc::no_such_file_or_directory) throw;
    }
  }
  return out;
}

}  // namespace

void add_backup_endpoints(api::endpoint_table& table,
                          service const& settings,
                          repository_source const& backups,
                          std::function<void()> const& wake_jobs) {
  using context = api::request_context;
  table.add<api::op::listBackups>(
      [&settings, backups](context const& c) -> result<api::contract::Backups> {
        return backups_json(c, settings.backups.get(), backups());
      });
  table.add<api::op::startBackup>(
      [&settings, backups, wake_jobs](context const& c) -> result<api::contract::Backups> {
        TRY(settings.require_private());
        TRY(c.jobs.ask_for("backup"));
        wake_jobs();
        return backups_json(c, settings.backups.get(), backups());
      });
  table.add<api::op::acceptBackupFolder>(
      [&settings, backups, wake_jobs](context const& c) -> result<api::contract::Backups> {
        TRY(settings.require_private());
        auto const repository = backups();
        try {
          if (repository.state() != repository_state::ready) repository.accept();
        } catch (std::system_error const& e) {
          spdlog::error("the backup folder cannot be accepted: {}", e.what());
          return refuse(refusal_code::backup_folder_unwritable);
        }
        if (c.jobs.ask_for("backup")) wake_jobs();  // else one is running
        return backups_json(c, settings.backups.get(), repository);
      });
  // The parts of a download share one entry, whichever part is requested first.
  auto const audit = std::make_shared<api::view_audit>(table.environment->leader.value().audit_log);
  table.add<api::op::downloadBackup>(
      [&settings, backups, audit](
          context const& c,
          api::contract::DownloadBackupQuery const& query) -> result<http::response> {
        TRY(settings.require_private());
        auto const folder = backups().folder();
        if (!is_directory(folder.path()) || !folder.has(c.path()))
          return refuse(refusal_code::not_found);
        audit->record({.at = c.time.now(),
                       .who = c.caller,
                       .peer = c.request.peer,
                       .what = c.request.method + " " + c.request.path,
                       .asked = {},
                       .status = 200,
                       .outcome = {}},
                      {});
        return api::file_response(tar_archive{folder.path() / c.path()}.read(
                                      query.offset.as<std::uint64_t>(), kArchivePartBytes),
                                  "application/x-tar", c.path() + ".tar");
      });
}

}  // namespace chepiao::app::connections
