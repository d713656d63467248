#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "platform/db/mount.h"

// The one row of PREFIX.installation: whose data a PostgreSQL database holds, and whether nodes may
// use it. Connections must have the prefix as their search path. Functions throw sql::error.

namespace chepiao::app {

enum class installation_state : std::uint8_t {
  active,
  loading,    // `migrate --to` or `restore` has not finished
  unloading,  // `migrate --from` has not finished
  retired,    // the data has moved to a folder
};

struct installation {
  std::string id;  // random; new after each migration or restore
  std::string key_fingerprint;
  installation_state state = installation_state::active;
  // While loading: the source folder's id. Later: the token of the last `migrate --from`.
  std::string transfer = {};
  // The schemas that must exist, separated by blanks.
  std::string schemas = {};
};

std::string new_installation_id();

// A read-only connection inside a repeatable-read transaction. `timeout` is for each answer.
sql::connection open_snapshot(postgres::database const&, milliseconds timeout);
// A connection under the fence "files". Throws std::logic_error if the mount has no epoch.
sql::connection connect_files_writer(postgres::mount_options const&);
// The epoch that may write now, for commands that work without a lease.
std::uint64_t files_epoch(sql::connection&);

// Nothing for an empty database.
std::optional<installation> read_installation(sql::connection&);
// Likewise, but throws storage_error for an empty database.
installation require_installation(sql::connection&);
// Creates the cluster's tables and the row, unless another process was first. Returns the row.
installation create_installation(sql::connection&, postgres::database const&, installation const&);
void set_installation_state(sql::connection&, installation_state, std::string_view transfer);

bool schema_has_tables(sql::connection&, std::string_view schema);
// Lists the stores' schemas that exist now as required.
void record_schemas(sql::connection&, postgres::database const&);

// These throw storage_error.
void require_active(installation const&);
void require_schemas(sql::connection&, installation const&);
// The key file must open the database's key ring and lead to its fingerprint.
void require_key(sql::connection&, installation const&, std::filesystem::path const& key_file);
// The same with the key ring of a data folder.
void require_key(std::filesystem::path const& folder,
                 installation const&,
                 std::filesystem::path const& key_file);
// The fingerprint of a new installation with this key file.
std::string first_key_fingerprint(std::filesystem::path const& key_file);

}  // namespace chepiao::app
