#include "server/storage/database_copy.h"

#include <algorithm>
#include <chrono>
#include <string>

#include <fmt/format.h>

#include "identity/audit_log/logbook.h"
#include "platform/base/io.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/journal/postgres_log.h"
#include "platform/journal/sqlite_log.h"
#include "server/storage/catalogue.h"
#include "server/storage/file_transfer.h"
#include "server/storage/installation.h"
#include "server/storage/journal_copy.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_check.h"
#include "server/storage/store_list.h"
#include "server/storage/store_registry.h"
#include "server/storage/store_schemas.h"
#include "server/storage/table_copy.h"

namespace chepiao::app {
namespace {

constexpr auto kCopyTimeout = milliseconds{std::chrono::minutes{10}};
constexpr auto kAuditLogFile = std::string_view{"logbook.db"};

bool is_journal_store(postgres::store_name const& store) {
  return store_named(store.file).kind == store_kind::journal;
}

key_ring keys_of_folder(std::filesystem::path const& folder) {
  auto disk = system_io{};
  return load_keys(disk, folder / "identity.key");
}

// On PostgreSQL, the audit log's last checkpoint is a row instead of a file.
store_pair pair_of(sql::connection& file,
                   sql::connection& database,
                   postgres::mounted_store const& store,
                   std::string_view file_name) {
  auto out = store_pair{.file = file, .database = database, .schema = store.schema};
  if (file_name == kAuditLogFile) {
    out.database_only = {"chain_end"};
  }
  return out;
}

copied_tables download_tables(store_pair store, std::string_view file_name) {
  auto const from = store.database.query_text(
      fmt::format(R"(SELECT version::varchar FROM "{}".schema_version)", store.schema));
  auto const to = store.file.query_text("PRAGMA user_version");
  auto const& steps = store_named(file_name).additive_migrations;
  auto const step = std::ranges::find_if(steps, [&](auto const& each) {
    return std::to_string(each.from) == from && std::to_string(each.to) == to;
  });
  store.is_database_older = step != steps.end();
  auto const copied = copy_tables_to_file(store);
  if (store.is_database_older) {
    store.file.execute(step->completion);
  }
  return copied;
}

void add_tables(copy_report& report, copied_tables const& copied) {
  report.tables += copied.tables;
  report.rows += copied.rows;
}

std::uint64_t& journal_rows_of(copy_report& report, postgres::store_name const& store) {
  return store.file == "journal.db" ? report.journal_rows : report.agency_journal_rows;
}

void require_whole_audit_log(std::filesystem::path const& folder, key_ring const& keys) {
  if (auto const flaw = flaw_of_logbook(folder, keys.logbook)) {
    throw storage_error{"store_damaged", "the audit log is damaged: " + *flaw, "审计日志已损坏"};
  }
}

// Rows never change, so only the end must come from the snapshot.
std::uint64_t download_journal(sql::connection& snapshot,
                               postgres::mounted_store const& store,
                               std::filesystem::path const& folder) {
  auto end = snapshot.prepare(fmt::format(
      R"(SELECT coalesce(max(seq), 0) FROM "{}".journal WHERE book = 1)", store.schema));
  end.step();
  auto const last = value_at<std::uint64_t>(end, 0);
  if (last > 0) {
    auto source = journal::postgres_log{store, journal::visible_rows::all};
    auto target = journal::sqlite_log{folder};
    copy_journal_rows(source, target, last);
  }
  return last;
}

std::uint64_t upload_journal(std::filesystem::path const& file,
                             postgres::mounted_store const& store) {
  if (!exists(file)) {
    return 0;
  }
  auto source = journal::sqlite_log{file.parent_path()};
  source.check_file();
  auto target = journal::postgres_log{store};
  copy_journal_rows(source, target, source.end().seq);
  return target.end().seq;
}

// Each file is read back, which checks its digest.
std::uint64_t upload_files(std::filesystem::path const& folder, sql::connection& db) {
  auto table = file_table{db};
  auto const names = mirrored_files(folder);
  for (auto const& name : names) {
    auto one = transaction{db};
    upload_file(table, folder, name);
    file_content(table, folder, table.find(name).value());
    one.commit();
  }
  return names.size();
}

void empty_database(sql::connection& db, postgres::mount_options const& mount) {
  for (auto const& store : postgres_stores()) {
    db.execute(fmt::format(R"(DROP SCHEMA IF EXISTS "{}" CASCADE)",
                           store_in_database(mount, store.file).schema));
  }
  db.execute("TRUNCATE files, file_chunks");
}

}  // namespace

postgres::mounted_store store_in_database(postgres::mount_options const& mount,
                                          std::string_view file) {
  auto const name = store_named(file).postgres_name;
  return {.options = mount,
          .name = std::string{name},
          .schema = fmt::format("{}_{}", mount.where.prefix, name)};
}

copy_report copy_database_to_folder(postgres::database const& where,
                                    std::filesystem::path const& key_file,
                                    std::filesystem::path const& folder) {
  auto snapshot = open_snapshot(where, kCopyTimeout);
  auto const found = require_installation(snapshot);
  if (found.state == installation_state::loading) {
    require_active(found);
  }
  require_key(snapshot, found, key_file);
  require_schemas(snapshot, found);

  auto disk = system_io{};
  disk.create_folders(folder);
  disk.write_atomic(folder / "identity.key", disk.read(key_file, 1U << 20U).value());
  auto report = copy_report{};
  auto files = file_table{snapshot};
  auto digests = digest_cache{};
  download_files(files, folder, digests);
  report.files = mirrored_files(folder).size();

  auto const keys = keys_of_folder(folder);
  prepare_stores(folder, {});
  upgrade_databases(folder, keys);
  for (auto const& each : postgres_stores()) {
    auto const store = store_in_database({.where = where}, each.file);
    auto const path = folder / each.file;
    if (!schema_has_tables(snapshot, store.schema)) {  // no leader has needed it yet
      continue;
    }
    if (is_journal_store(each)) {
      journal_rows_of(report, each) = download_journal(snapshot, store, path.parent_path());
      continue;
    }
    auto file = sql::connection{path};
    add_tables(report, download_tables(pair_of(file, snapshot, store, each.file), each.file));
    if (each.file == kAuditLogFile) {
      write_logbook_end(folder, snapshot.query_text(fmt::format(
                                    R"(SELECT checkpoint FROM "{}".chain_end)", store.schema)));
    }
  }
  for (auto const& s : all_stores()) {
    if (s.kind == store_kind::read_model) {  // prepare_stores made it, blank
      disk.remove(folder / s.name);
    }
  }
  require_whole_audit_log(folder, keys);
  record_stores(folder);
  return report;
}

void back_up_database(postgres::database const& where,
                      std::filesystem::path const& key_file,
                      std::filesystem::path const& target) {
  auto const folder = target.has_filename() ? target : target.parent_path();
  auto const partial = std::filesystem::path{folder} += ".partial";
  remove_all(partial);
  try {
    copy_database_to_folder(where, key_file, partial);
    require_sound_copy(partial, partial);
    std::filesystem::rename(partial, folder);  // it replaces an empty folder
  } catch (...) {
    auto ignored = std::error_code{};
    remove_all(partial, ignored);
    throw;
  }
}

void upgrade_folder(std::filesystem::path const& folder) {
  prepare_stores(folder, require_stores(folder));
  upgrade_databases(folder, keys_of_folder(folder));
  record_stores(folder);
}

copy_report copy_folder_to_database(std::filesystem::path const& folder,
                                    postgres::database const& where) {
  auto db = postgres::connect(where, {.timeout = kCopyTimeout});
  auto const mount = postgres::mount_options{.where = where, .epoch = files_epoch(db)};
  empty_database(db, mount);

  // The folder itself stays on SQLite, so the schemas are reached through another one.
  auto const mount_point = folder / kScratchFolder / "postgres";
  auto const mounted = postgres::mount{mount_point, postgres_stores(), mount};
  auto const keys = keys_of_folder(folder);
  upgrade_databases(mount_point, keys);
  auto report = copy_report{.files = upload_files(folder, db)};
  for (auto const& each : postgres_stores()) {
    auto const store = store_in_database(mount, each.file);
    if (is_journal_store(each)) {
      journal_rows_of(report, each) = upload_journal(folder / each.file, store);
      continue;
    }
    auto file = sql::connection{folder / each.file};
    add_tables(report, copy_tables_to_database(pair_of(file, db, store, each.file)));
  }
  write_logbook_end(mount_point, read_logbook_end(folder));
  require_whole_audit_log(mount_point, keys);
  record_schemas(db, where);
  remove_all(mount_point);
  return report;
}

}  // namespace chepiao::app
