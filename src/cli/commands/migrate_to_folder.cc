#include "cli/commands/migration.h"

#include <vector>

#include <fmt/format.h>

#include "cli/commands/state_root.h"
#include "platform/cluster/cluster_tables.h"
#include "platform/db/transaction.h"
#include "server/storage/archive_check.h"
#include "server/storage/data_folder.h"
#include "server/storage/folder_role.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_check.h"

namespace chepiao::app {
namespace {

void require_no_leader(sql::connection& db) {
  if (!cluster::has_cluster_tables(db)) {
    return;
  }
  if (auto const lease = cluster::read_lease(db); lease.seems_held()) {
    throw storage_error{"cluster_running",
                        fmt::format("the node {} leads the cluster; stop all nodes", lease.node),
                        "集群仍有主节点在运行，请先停止所有节点"};
  }
}

// The lock on the lease keeps a candidate out until the state is committed, and a node checks the
// state when it is elected. Raising the fences stops a leader that was only frozen.
void stop_writers(sql::connection& db, std::string const& token) {
  auto change = transaction{db};
  if (cluster::has_cluster_tables(db)) {
    db.execute("UPDATE leader SET epoch = epoch");
  }
  require_no_leader(db);
  set_installation_state(db, installation_state::unloading, token);
  postgres::raise_fences(db, files_epoch(db) + 1);
  change.commit();
}

std::vector<std::filesystem::path> migration_leftovers(std::filesystem::path const& folder) {
  auto out = std::vector<std::filesystem::path>{};
  for (auto const& each : std::filesystem::directory_iterator{folder}) {
    if (auto const name = each.path().filename().string();
        name != "lock" && !name.starts_with(kUnfinishedMigration)) {
      out.push_back(each.path());
    }
  }
  return out;
}

void remove_leftovers(std::filesystem::path const& folder) {
  for (auto const& each : migration_leftovers(folder)) {
    remove_all(each);
  }
}

}  // namespace

std::optional<migration_report> migrate_to_folder(cluster_data const& cluster,
                                                  std::filesystem::path const& folder) {
  auto db = connect_for_migration(cluster.where);
  auto const found = require_installation(db);
  require_key(db, found, cluster.key_file);
  // The marker and the database share a token, which tells whose copy retired the database.
  auto const token = read_marker(folder, kUnfinishedMigration);
  auto const is_copied = found.state == installation_state::retired && token == found.transfer;
  if (!is_copied && found.state != installation_state::unloading) {
    require_active(found);
    require_no_leader(db);  // before the folder is created
  }
  auto const lock = data_folder{folder, when_missing::create};
  auto report = std::optional<migration_report>{};
  if (!is_copied) {
    // The remains of another database's migration may be all that is left of it.
    if (!(token && token->starts_with(found.id)) && !migration_leftovers(folder).empty()) {
      throw storage_error{"folder_not_empty", fmt::format("{} is not empty", folder.string()),
                          "目标目录不是空目录"};
    }
    auto const own = fmt::format("{} {}", found.id, new_installation_id());
    stop_writers(db, own);
    try {
      write_marker(folder, kUnfinishedMigration, own);
      remove_leftovers(folder);
      auto const copied = copy_database_to_folder(cluster, folder);
      require_segments(folder, "Nothing was migrated");
      report = {.copied = copied, .state_root = compare_state_roots(folder, cluster)};
    } catch (...) {  // the folder is not enabled, so the cluster may go on
      set_installation_state(db, installation_state::active, "");
      throw;
    }
    set_installation_state(db, installation_state::retired, own);
  }
  std::filesystem::remove(folder / kUnfinishedMigration);
  require_stores(folder);
  return report;
}

}  // namespace chepiao::app
