#include "server/storage/store_registry.h"

#include <limits>
#include <stdexcept>
#include <system_error>

#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/remove_with_wal.h"
#include "platform/db/sql.h"
#include "server/storage/database_stamp.h"
#include "server/storage/file_mirror.h"
#include "server/storage/installation.h"
#include "server/storage/store_check.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

std::int32_t new_folder_id() {
  auto bytes = digest256{};
  system_rng{}.fill(bytes);
  return static_cast<std::int32_t>(1 + first_u64(bytes) % std::numeric_limits<std::int32_t>::max());
}

void stamp_store(std::filesystem::path const& folder,
                 store_definition const& s,
                 store_manifest const& manifest) {
  auto const file = folder / s.name;
  auto const header = read_header(file);
  auto const stamp = header ? header->stamp : 0;
  if (s.kind == store_kind::read_model && stamp != 0 && stamp != manifest.folder_id) {
    spdlog::warn("{} belongs to another data folder and is rebuilt from the journal", s.name);
    remove_with_wal(file);
  }
  // The header of a database that is not recorded yet may be from a write that SQLite rolls back.
  auto const entry = manifest.stores.find(s.name);
  auto const is_recorded = entry != manifest.stores.end() && !entry->second.empty();
  if (stamp == manifest.folder_id && (is_recorded || !is_required(s))) {
    return;
  }
  try {
    stamp_database(file, manifest.folder_id);
  } catch (sql::error const& e) {
    auto const is_damage = e.primary_code() == SQLITE_CORRUPT || e.primary_code() == SQLITE_NOTADB;
    if (!is_damage || s.kind == store_kind::database) {  // the others are replaced when opened
      throw std::runtime_error{file.string() + ": " + e.what()};
    }
  }
}

// The catalog's folder can hold drafts, or the remains of a crash, before it holds a version.
bool is_present(std::filesystem::path const& folder, store_definition const& s) {
  return exists(s.kind == store_kind::catalogue ? folder / s.name / "current" : folder / s.name);
}

// Certificates are not written through mirrored_io, and keys are encrypted again after a rotation.
void record_mounted_stores(std::filesystem::path const& folder,
                           postgres::mount_options const& mount) {
  auto generated = std::vector<std::string>{};
  for (auto const& s : all_stores()) {
    if (s.kind != store_kind::master_key &&
        (s.name.ends_with(".key") || s.name.ends_with(".pem"))) {
      generated.emplace_back(s.name);
    }
  }
  push_files(folder, generated);
  auto db = connect_files_writer(mount);
  record_schemas(db, mount.where);
}

}  // namespace

std::unique_lock<std::mutex> lock_catalog_files() {
  static auto mutex = std::mutex{};
  return std::unique_lock{mutex};
}

void save_manifest(std::filesystem::path const& folder, store_manifest& manifest) {
  if (manifest.folder_id == 0) {
    manifest.folder_id = new_folder_id();
  }
  if (read_manifest(folder) != manifest) {
    write_manifest(folder, manifest);
  }
}

void prepare_stores(std::filesystem::path const& folder, store_manifest manifest) {
  if (postgres::find_mount(folder)) {
    return;
  }
  for (auto const& s : all_stores()) {
    if (!is_required(s) && !exists(folder / s.name) &&
        manifest.stores.erase(std::string{s.name}) > 0) {
      spdlog::warn("{} is missing; if that is not intended, copy it from a backup", s.name);
    }
  }
  save_manifest(folder, manifest);
  // The accounts never create a key beside an existing database, so the key comes first.
  if (!exists(folder / "identity.key") && !exists(folder / "identity.db")) {
    auto files = system_io{};
    auto random = system_rng{};
    create_keys(files, random, folder / "identity.key");
  }
  for (auto const& s : all_stores()) {
    if (is_stamped(s)) {
      stamp_store(folder, s, manifest);
    }
    // Its owner may open it only later, and a database that is listed while blank counts as lost.
    if (is_database(s) && s.upgrade == nullptr && !manifest.stores.contains(s.name)) {
      open_store(folder, s);
    }
  }
}

void record_stores(std::filesystem::path const& folder) {
  if (auto const mount = postgres::find_mount(folder)) {
    record_mounted_stores(folder, *mount);
    return;
  }
  auto const lock = lock_catalog_files();
  auto manifest = read_manifest(folder).value();
  for (auto const& s : all_stores()) {
    if (s.kind == store_kind::read_model || !is_present(folder, s)) {
      continue;
    }
    if (auto& fingerprint = manifest.stores[std::string{s.name}]; fingerprint.empty()) {
      fingerprint = store_fingerprint(folder, s, manifest.folder_id);
    }
  }
  save_manifest(folder, manifest);
}

void move_journal_anchor(std::filesystem::path const& folder,
                         std::string_view store,
                         journal::position const& row) {
  auto const lock = lock_catalog_files();
  if (auto manifest = read_manifest(folder)) {
    manifest->stores[std::string{store}] = row_anchor(row.seq, row.hash);
    save_manifest(folder, *manifest);
  }
}

void replace_catalogue(std::filesystem::path const& folder, std::function<void()> const& replace) {
  auto const& store = store_named("catalogue");
  auto const lock = lock_catalog_files();
  auto manifest = read_manifest(folder);
  if (!manifest) {
    replace();
    return;
  }
  // Without a fingerprint, the old and the new catalogue both pass after a crash.
  if (auto const entry = manifest->stores.find(store.name); entry != manifest->stores.end()) {
    entry->second.clear();
    write_manifest(folder, *manifest);
  }
  replace();
  try {
    if (is_present(folder, store)) {
      manifest->stores[std::string{store.name}] =
          store_fingerprint(folder, store, manifest->folder_id);
      write_manifest(folder, *manifest);
    }
  } catch (std::system_error const& e) {  // the change is made, and the next start records it
    spdlog::warn("{} was not updated: {}", kManifestFile, e.what());
  }
}

}  // namespace chepiao::app
