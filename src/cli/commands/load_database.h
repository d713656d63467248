#pragma once

#include <filesystem>
#include <string>

#include "platform/db/postgres.h"
#include "server/storage/database_copy.h"

namespace chepiao::app {

struct migration_report {
  copy_report copied;
  std::string state_root;  // empty: there is no journal yet
};

// Connects, and keeps other migrations and restores out of the database until the connection
// closes. Throws storage_error.
sql::connection connect_for_migration(postgres::database const&);

// The filling of an empty database from a data folder. Nodes refuse the database until activate().
// Methods throw storage_error, sql::error and what the copy throws.
class database_load {
 public:
  static constexpr auto kRestore = "restore";

  // The key file's name may be empty. It is created with the folder's key, or else must open the
  // folder.
  explicit database_load(cluster_data);

  // The database must be empty, or hold an unfinished restore or load of the same `source`.
  void require_room_for(std::string const& source);
  // Upgrades the locked folder, copies and verifies it. An empty `source` stands for its id.
  migration_report fill_from(std::filesystem::path const& folder, std::string source = {});
  // The id of the installation in the database; empty if there is none.
  std::string installation_id();
  // Does nothing unless the database is loading.
  void activate();

 private:
  cluster_data target_;
  sql::connection db_;
};

}  // namespace chepiao::app
