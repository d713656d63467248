#include "server/storage/node_folder.h"

#include <exception>
#include <optional>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <boost/json.hpp>

#include "platform/base/io.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_generations.h"
#include "platform/db/remove_with_wal.h"
#include "platform/journal/archived_log.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "server/storage/file_mirror.h"
#include "server/storage/file_transfer.h"
#include "server/storage/folder_role.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"
#include "server/storage/store_manifest.h"

namespace chepiao::app {
namespace {

struct cache_owner {
  std::string installation;
  std::string key_fingerprint;
};

// A damaged marker has no fields, so that its caches are dropped.
std::optional<cache_owner> read_cache_owner(std::filesystem::path const& folder) {
  auto const text = read_marker(folder, kNodeMarker);
  if (!text) {
    return std::nullopt;
  }
  try {
    auto const json = boost::json::parse(*text);
    return cache_owner{json.at("installation").as_string().c_str(),
                       json.at("key_fingerprint").as_string().c_str()};
  } catch (std::exception const&) {
    return cache_owner{};
  }
}

void write_cache_owner(std::filesystem::path const& folder, installation const& owner) {
  auto const json =
      boost::json::object{{"installation", owner.id}, {"key_fingerprint", owner.key_fingerprint}};
  write_marker(folder, kNodeMarker, boost::json::serialize(json) + '\n');
}

bool is_key_in_place(std::filesystem::path const& folder, std::filesystem::path const& key_file) {
  auto error = std::error_code{};
  return equivalent(folder / "identity.key", key_file, error);
}

// Anything that this node would ignore, overwrite or delete although it may be the only copy.
void refuse_primary_data(std::filesystem::path const& folder,
                         std::filesystem::path const& key_file) {
  auto found = is_node_folder(folder) ? std::vector<std::string>{} : mirrored_files(folder);
  for (auto const& store : postgres_stores()) {
    found.emplace_back(store.file);
  }
  found.emplace_back(kManifestFile);
  if (!is_symlink(folder / "identity.key") && !is_key_in_place(folder, key_file)) {
    found.emplace_back("identity.key");
  }
  for (auto const& name : found) {
    if (exists(folder / name)) {
      throw storage_error{
          "folder_not_cache",
          fmt::format("{} holds data of its own ({}). Give the node a new folder; to move the data "
                      "into the database, use `chepiao migrate --to`",
                      folder.string(), name),
          "该目录含有自己的数据；请为节点指定新目录，迁移数据请用 chepiao migrate --to"};
    }
  }
}

[[noreturn]] void refuse_foreign_caches(std::filesystem::path const& folder) {
  throw storage_error{
      "folder_foreign",
      fmt::format("{} holds the caches of an installation that is not in this database. Check "
                  "--database; if it is right, empty the folder",
                  folder.string()),
      "该目录的缓存不属于此数据库；请检查 --database，若无误请清空该目录"};
}

void drop_caches(std::filesystem::path const& folder) {
  for (auto const& s : all_stores()) {
    if (s.kind == store_kind::read_model) remove_with_wal(folder / s.name);
  }
  std::filesystem::remove(folder / kSeenRowMarker);
  remove_all(folder / "snapshots");
  if (!exists(folder / "agency")) {
    return;
  }
  for (auto const& each : std::filesystem::directory_iterator{folder / "agency"}) {
    if (each.path().filename() != journal::kArchiveFolder) {
      remove_all(each);
    }
  }
}

// A link, so that the node sees a key that is added to the file while it runs.
void link_key(std::filesystem::path const& folder, std::filesystem::path const& key_file) {
  auto const link = folder / "identity.key";
  auto const target = absolute(key_file);
  if (target.lexically_normal() == absolute(link).lexically_normal() ||
      (!is_symlink(link) && is_key_in_place(folder, key_file))) {
    return;
  }
  std::filesystem::remove(link);
  create_symlink(target, link);
}

installation find_or_create_installation(std::filesystem::path const& folder,
                                         postgres::database const& where,
                                         std::filesystem::path const& key_file) {
  auto db = postgres::connect(where);
  auto found = read_installation(db);
  if (found) {
    require_active(*found);
    postgres::create_fences(db, where, postgres_stores());  // for the stores of a new release
  } else if (is_node_folder(folder)) {
    refuse_foreign_caches(folder);  // a lost database must not turn into a new, empty shop
  } else {
    found = create_installation(
        db, where,
        {.id = new_installation_id(), .key_fingerprint = first_key_fingerprint(key_file)});
    require_active(*found);
  }
  require_schemas(db, *found);
  require_key(db, *found, key_file);
  return *std::move(found);
}

}  // namespace

void prepare_node_folder(std::filesystem::path const& folder,
                         postgres::database const& where,
                         std::filesystem::path const& key_file) {
  refuse_primary_data(folder, key_file);
  auto const found = find_or_create_installation(folder, where, key_file);
  auto const owner = read_cache_owner(folder);
  if (owner && !owner->key_fingerprint.empty() && owner->key_fingerprint != found.key_fingerprint) {
    refuse_foreign_caches(folder);
  }
  if (!owner || owner->installation != found.id) {
    if (owner) {
      spdlog::warn("the database was restored or migrated; the caches in {} are rebuilt",
                   folder.string());
    }
    drop_caches(folder);
    write_cache_owner(folder, found);
  }
  link_key(folder, key_file);
}

void refresh_node_folder(std::filesystem::path const& folder) {
  auto const mount = postgres::find_mount(folder);
  auto const owner = read_cache_owner(folder);
  if (!mount || !owner) {
    throw std::runtime_error{folder.string() + " was emptied under the running node"};
  }
  {
    auto db = open_snapshot(mount->where, milliseconds{10'000});
    auto const found = require_installation(db);
    require_active(found);
    if (found.id != owner->installation) {
      throw storage_error{"database_replaced",
                          "the database was restored under the running node; start it again",
                          "数据库在节点运行期间已被恢复，请重新启动节点"};
    }
    require_key(db, found, folder / "identity.key");
    require_schemas(db, found);
  }
  pull_files(folder);
}

bool is_node_folder(std::filesystem::path const& folder) {
  return exists(folder / kNodeMarker);
}

std::string cached_installation(std::filesystem::path const& folder) {
  return read_cache_owner(folder).value_or(cache_owner{}).installation;
}

bool has_caches_of(std::filesystem::path const& folder, std::string const& installation_id) {
  auto const owner = read_cache_owner(folder);
  return owner && owner->installation == installation_id;
}

std::vector<std::string> key_fingerprints(std::filesystem::path const& folder) {
  auto disk = system_io{};
  auto out = std::vector<std::string>{};
  for (auto const& each : read_generations(disk, folder / "identity.key")) {
    auto const hash = hmac_sha256(each.key, bytes_of("chepiao key fingerprint 1"));
    out.push_back(fmt::format("{}:{}", each.number, to_hex(hash).substr(0, 16)));
  }
  return out;
}

}  // namespace chepiao::app
