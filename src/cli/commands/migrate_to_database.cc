#include "cli/commands/migration.h"

#include <fmt/format.h>

#include "server/storage/data_folder.h"
#include "server/storage/folder_role.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

std::optional<migration_report> migrate_to_database(std::filesystem::path const& folder,
                                                    cluster_data const& cluster) {
  require_embedded_data(folder);
  auto const lock = data_folder{folder};
  if (!exists(folder / "journal.db") && !exists(folder / "catalogue" / "current")) {
    throw storage_error{"folder_empty",
                        fmt::format("{} holds neither a journal nor a timetable", folder.string()),
                        "该目录中既没有日志也没有时刻表"};
  }
  auto load = database_load{cluster};
  auto report = std::optional<migration_report>{};
  // The marker names the installation that took the data over.
  if (auto const successor = read_marker(folder, kRetiredMarker);
      !successor || successor->empty() || *successor != load.installation_id()) {
    report = load.fill_from(folder);  // it refuses a retired folder
    write_marker(folder, kRetiredMarker, load.installation_id());
  }
  load.activate();
  return report;
}

}  // namespace chepiao::app
