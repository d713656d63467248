#include "cli/commands/load_database.h"

#include <utility>

#include <fmt/format.h>

#include "cli/commands/state_root.h"
#include "platform/base/io.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/values.h"
#include "platform/text/hex.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_check.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

[[noreturn]] void refuse_used_database(std::string_view what) {
  throw storage_error{"database_not_empty",
                      fmt::format("the database holds {}; create an empty one", what),
                      "该数据库已有数据，请新建一个空数据库"};
}

void copy_key_if_absent(std::filesystem::path const& from, std::filesystem::path const& to) {
  if (!from.empty() && !to.empty() && exists(from) && !exists(to)) {
    auto disk = system_io{};
    disk.write_atomic(to, disk.read(from, 1U << 20U).value());
  }
}

}  // namespace

sql::connection connect_for_migration(postgres::database const& where) {
  auto db = postgres::connect(where, {.timeout = milliseconds{60'000}});
  auto lock = db.prepare("SELECT pg_try_advisory_lock(hashtext(?))");
  if (!fill(lock, where.prefix + ".migration").step() || lock.integer(0) == 0) {
    throw storage_error{"migration_running", "another migration or restore uses this database",
                        "另一个迁移或恢复正在使用该数据库"};
  }
  return db;
}

database_load::database_load(cluster_data target)
    : target_{std::move(target)}, db_{connect_for_migration(target_.where)} {}

// An unfinished load of another folder may have retired that folder already.
void database_load::require_room_for(std::string const& source) {
  if (auto const found = read_installation(db_)) {
    if (found->state != installation_state::loading) {
      refuse_used_database("an installation of chepiao");
    }
    if (found->transfer != source && found->transfer != kRestore) {
      refuse_used_database("an unfinished migration of another folder");
    }
    return;
  }
  for (auto const& store : postgres_stores()) {
    auto const schema = store_in_database({.where = target_.where}, store.file).schema;
    if (schema_has_tables(db_, schema)) {
      refuse_used_database("the schema " + schema);
    }
  }
}

migration_report database_load::fill_from(std::filesystem::path const& folder, std::string source) {
  auto const folder_id = [&] { return std::to_string(require_stores(folder).folder_id); };
  require_room_for(source.empty() ? folder_id() : source);  // before the folder is changed
  if (!exists(folder / "identity.db")) {                    // no server has run in it
    copy_key_if_absent(target_.key_file, folder / "identity.key");
  }
  upgrade_folder(folder);
  source = source.empty() ? folder_id() : source;

  auto disk = system_io{};
  auto const own =
      installation{.id = new_installation_id(),
                   .key_fingerprint = to_hex(load_keys(disk, folder / "identity.key").fingerprint),
                   .state = installation_state::loading,
                   .transfer = source};
  copy_key_if_absent(folder / "identity.key", target_.key_file);
  if (!target_.key_file.empty()) {
    require_key(folder, own, target_.key_file);
  }
  create_installation(db_, target_.where, own);
  require_room_for(source);  // a node may have started meanwhile
  run_once(db_, "UPDATE installation SET id = ?, key_fingerprint = ?, transfer = ?", own.id,
           own.key_fingerprint, source);
  auto const copied = copy_folder_to_database(folder, target_);
  return {.copied = copied, .state_root = compare_state_roots(folder, target_)};
}

std::string database_load::installation_id() {
  auto const found = read_installation(db_);
  return found ? found->id : std::string{};
}

void database_load::activate() {
  if (require_installation(db_).state == installation_state::loading) {
    set_installation_state(db_, installation_state::active, "");
  }
}

}  // namespace chepiao::app
