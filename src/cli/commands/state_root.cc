#include "cli/commands/state_root.h"

#include <fmt/format.h>

#include "agency/service/audit.h"
#include "cli/commands/temporary_folder.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/base/io.h"
#include "platform/journal/postgres_log.h"
#include "platform/journal/sqlite_log.h"
#include "platform/text/hex.h"
#include "sales/pipeline/recovery.h"
#include "server/storage/catalogue.h"
#include "server/storage/database_copy.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

// The folder starts from its snapshot, as its server would, and the database from the first row.
std::string compare_state_roots(std::filesystem::path const& folder,
                                postgres::database const& where) {
  if (auto const flaw = api::flaw_of_agencies(folder)) {
    throw storage_error{"store_damaged", "the agency journal is damaged: " + *flaw,
                        "代理日志已损坏"};
  }
  if (!exists(folder / "journal.db")) {
    return {};
  }
  auto files = system_io{};
  auto const version = current_version(version_store{files, folder});
  auto const catalog =
      build_snapshot(version.content, version.info.number, version.info.digest, {});
  auto const root_of = [&](journal::log&& log, std::filesystem::path const& snapshots) {
    return to_hex(recover(rules_of(*catalog), log, snapshot_folder{files, snapshots.string()})
                      .report.state_root);
  };
  auto const no_snapshots = temporary_folder{};
  auto of_folder = root_of(journal::sqlite_log{folder}, folder / "snapshots");
  auto const of_database =
      root_of(journal::postgres_log{store_in_database({.where = where}, "journal.db"),
                                    journal::visible_rows::all},
              no_snapshots.path());
  if (of_folder != of_database) {
    throw storage_error{
        "copy_mismatch",
        fmt::format("the folder has the state root {}, the database {}", of_folder, of_database),
        "数据目录与数据库的状态根不一致"};
  }
  return of_folder;
}

}  // namespace chepiao::app
