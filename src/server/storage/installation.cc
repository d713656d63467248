#include "server/storage/installation.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "platform/base/enum_table.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/hex.h"
#include "server/storage/file_transfer.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

constexpr auto kInstallationStates =
    std::to_array<std::string_view>({"active", "loading", "unloading", "retired"});

constexpr auto kInstallationTable = R"sql(
CREATE TABLE IF NOT EXISTS installation (
  one             bigint PRIMARY KEY CHECK (one = 1),
  id              text NOT NULL,
  key_fingerprint text NOT NULL,
  state           text NOT NULL CHECK (state IN ('active', 'loading', 'unloading', 'retired')),
  transfer        text NOT NULL,
  schemas         text NOT NULL)
)sql";

std::string_view state_name(installation_state state) {
  return enum_entry(kInstallationStates, state);
}

// Reads a key file, and the database's key ring in place of the one beside it.
class key_ring_overlay final : public io {
 public:
  key_ring_overlay(std::filesystem::path key_file, std::optional<std::vector<std::byte>> ring)
      : key_file_{std::move(key_file)}, ring_{std::move(ring)} {}

  std::optional<std::vector<std::byte>> read(std::filesystem::path const& path,
                                             std::uint64_t size_max) override {
    return path == key_file_ ? system_io{}.read(path, size_max) : ring_;
  }
  void write_atomic(std::filesystem::path const&, std::span<std::byte const>) override { fail(); }
  std::vector<std::string> list(std::filesystem::path const&) override { fail(); }
  void remove(std::filesystem::path const&) override { fail(); }
  void create_folders(std::filesystem::path const&) override { fail(); }

 private:
  [[noreturn]] static void fail() { throw std::logic_error{"keys are only read"}; }

  std::filesystem::path key_file_;
  std::optional<std::vector<std::byte>> ring_;
};

// Empty if no key of the file opens the ring.
std::string fingerprint_with(std::filesystem::path const& key_file,
                             std::optional<std::vector<std::byte>> ring) {
  auto files = key_ring_overlay{key_file, std::move(ring)};
  try {
    read_generations(files, key_file);
  } catch (std::runtime_error const& e) {
    throw storage_error{"key_file_unusable",
                        fmt::format("{}. For a new installation: chepiao keys create {}", e.what(),
                                    key_file.string()),
                        "密钥文件不存在或无法读取；全新安装请用 chepiao keys create 生成"};
  }
  try {
    return to_hex(load_keys(files, key_file).fingerprint);
  } catch (std::runtime_error const&) {
    return {};
  }
}

void require_key_for_ring(std::optional<std::vector<std::byte>> ring,
                          installation const& found,
                          std::filesystem::path const& key_file) {
  if (fingerprint_with(key_file, std::move(ring)) != found.key_fingerprint) {
    throw storage_error{
        "key_mismatch",
        fmt::format("{} does not hold the key of this data. All nodes need the same key file, "
                    "with the key of the last rotation",
                    key_file.string()),
        "密钥文件与这些数据不匹配；所有节点须使用同一份含最新密钥的密钥文件"};
  }
}

}  // namespace

std::string new_installation_id() {
  auto bytes = digest128{};
  system_rng{}.fill(bytes);
  return to_hex(bytes);
}

sql::connection open_snapshot(postgres::database const& where, milliseconds timeout) {
  auto db = postgres::connect(where, {.is_read_only = true, .timeout = timeout});
  db.execute("BEGIN");
  return db;
}

sql::connection connect_files_writer(postgres::mount_options const& mount) {
  if (!mount.epoch) {
    throw std::logic_error{"only the leader changes mirrored files"};
  }
  return postgres::connect(
      mount.where,
      {.fenced = postgres::fence{.store = "files", .epoch = *mount.epoch}, .doubt = mount.doubt});
}

std::uint64_t files_epoch(sql::connection& db) {
  return std::stoull(db.query_text("SELECT epoch FROM fence WHERE store = 'files'"));
}

std::optional<installation> read_installation(sql::connection& db) {
  if (db.query_text("SELECT to_regclass('installation')::varchar").empty()) {
    return std::nullopt;
  }
  auto row = db.prepare("SELECT id, key_fingerprint, state, transfer, schemas FROM installation");
  if (!row.step()) {
    return std::nullopt;
  }
  auto out = installation{};
  auto state = std::string{};
  read_row(row, out.id, out.key_fingerprint, state, out.transfer, out.schemas);
  out.state = static_cast<installation_state>(std::ranges::find(kInstallationStates, state) -
                                              kInstallationStates.begin());
  return out;
}

installation require_installation(sql::connection& db) {
  auto found = read_installation(db);
  if (!found) {
    throw storage_error{"database_empty", "the database holds no chepiao data",
                        "该数据库中没有 chepiao 数据"};
  }
  return *std::move(found);
}

installation create_installation(sql::connection& db,
                                 postgres::database const& where,
                                 installation const& wanted) {
  postgres::create_fences(db, where, postgres_stores());
  file_table{db}.create_if_missing();
  auto creation = transaction{db};
  db.execute("LOCK TABLE fence IN SHARE UPDATE EXCLUSIVE MODE");  // one creator at a time
  db.execute(kInstallationTable);
  run_once(db, "INSERT INTO installation VALUES (1, ?, ?, ?, ?, '') ON CONFLICT DO NOTHING",
           wanted.id, wanted.key_fingerprint, state_name(wanted.state), wanted.transfer);
  creation.commit();
  return require_installation(db);
}

void set_installation_state(sql::connection& db,
                            installation_state state,
                            std::string_view transfer) {
  run_once(db, "UPDATE installation SET state = ?, transfer = ?", state_name(state), transfer);
}

bool schema_has_tables(sql::connection& db, std::string_view schema) {
  auto query = db.prepare("SELECT 1 FROM pg_tables WHERE schemaname::varchar = ? LIMIT 1");
  return fill(query, schema).step();
}

void record_schemas(sql::connection& db, postgres::database const& where) {
  auto schemas = std::string{};
  for (auto const& store : postgres_stores()) {
    if (auto const schema = fmt::format("{}_{}", where.prefix, store.name);
        schema_has_tables(db, schema)) {
      schemas += fmt::format("{}{}", schemas.empty() ? "" : " ", schema);
    }
  }
  run_once(db, "UPDATE installation SET schemas = ?", schemas);
}

void require_active(installation const& found) {
  switch (found.state) {
    case installation_state::active:
      return;
    case installation_state::loading:
    case installation_state::unloading:
      throw storage_error{
          "migration_unfinished",
          fmt::format("the database is being {}; if that was interrupted, run the command again",
                      found.state == installation_state::loading
                          ? "filled by `chepiao migrate --to` or `chepiao restore`"
                          : "copied by `chepiao migrate --from`"),
          "数据库的迁移或恢复尚未完成；若已中断，请重新运行该命令"};
    case installation_state::retired:
      throw storage_error{"database_retired",
                          "the data of this database was migrated to a folder; serve that folder",
                          "该数据库的数据已迁移到数据目录，请改用该目录"};
  }
}

void require_schemas(sql::connection& db, installation const& found) {
  for (auto const each : std::views::split(found.schemas, ' ')) {
    if (auto const schema = std::string_view{each}; !schema_has_tables(db, schema)) {
      throw storage_error{
          "store_missing",
          fmt::format("the schema {} is missing from the database; restore a backup", schema),
          "数据库缺少该模式，请从备份恢复"};
    }
  }
}

void require_key(sql::connection& db,
                 installation const& found,
                 std::filesystem::path const& key_file) {
  auto files = file_table{db};
  auto const entry = files.find(kKeyRingFile);
  auto ring = entry ? std::optional{files.read(*entry)} : std::nullopt;
  require_key_for_ring(std::move(ring), found, key_file);
}

void require_key(std::filesystem::path const& folder,
                 installation const& found,
                 std::filesystem::path const& key_file) {
  require_key_for_ring(system_io{}.read(folder / kKeyRingFile, 1U << 20U), found, key_file);
}

std::string first_key_fingerprint(std::filesystem::path const& key_file) {
  auto fingerprint = fingerprint_with(key_file, std::nullopt);
  if (fingerprint.empty()) {
    throw storage_error{
        "key_mismatch",
        fmt::format("the database is empty, and {} belongs to an existing installation. Migrate or "
                    "restore that first, or make a new key file with `chepiao keys create`",
                    key_file.string()),
        "数据库为空，而该密钥文件属于已有的安装；请先迁移或恢复，或生成新的密钥文件"};
  }
  return fingerprint;
}

}  // namespace chepiao::app
