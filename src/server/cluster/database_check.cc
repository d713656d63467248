#include "server/cluster/database_check.h"

#include "platform/cluster/cluster_tables.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

std::vector<std::string> check_cluster_database(cluster_settings const& node) {
  auto warnings = std::vector<std::string>{};
  auto db = open_snapshot({.url = node.database}, milliseconds{10'000});
  if (auto const found = read_installation(db)) {
    require_active(*found);
    require_schemas(db, *found);
    require_key(db, *found, node.key_file);
  } else {
    first_key_fingerprint(node.key_file);
    warnings.emplace_back("the database is empty: the first node starts a new installation in it.");
  }
  if (!cluster::read_replication(db).is_required) {
    if (!node.allows_no_standby) {
      throw storage_error{
          "no_synchronous_standby",
          "commits do not wait for a standby. Set synchronous_standby_names in "
          "PostgreSQL, or --allow-no-standby",
          "数据库没有同步备库；请设置 synchronous_standby_names 或 --allow-no-standby"};
    }
    warnings.emplace_back("commits do not wait for a standby, so a lost disk loses data.");
  }
  return warnings;
}

}  // namespace chepiao::app
