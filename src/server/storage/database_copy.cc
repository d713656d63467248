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
#include "platform/journal/backup.h"
#include "platform/journal/open_journal.h"
#include "platform/journal/postgres_log.h"
#include "platform/journal/sqlite_log.h"
#include "server/storage/archive_check.h"
#include "server/storage/catalogue.h"
#include "server/storage/file_transfer.h"
#include "server/storage/installation.h"
#include "server/storage/partial_backup.h"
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

std::uint64_t& journal_rows_of(copy_report& report, journal_location const& location) {
  return location.store == kSalesJournal.store ? report.journal_rows : report.agency_journal_rows;
}

void require_whole_audit_log(std::filesystem::path const& folder, key_ring const& keys) {
  if (auto const flaw = flaw_of_logbook(folder, keys.logbook)) {
    throw storage_error{"store_damaged", "the audit log is damaged: " + *flaw, "审计日志已损坏"};
  }
}

std::uint64_t last_journal_row(sql::connection& snapshot, postgres::mounted_store const& store) {
  if (!schema_has_tables(snapshot, store.schema)) {
    return 0;
  }
  auto end = snapshot.prepare(fmt::format(
      R"(SELECT coalesce(max(seq), 0) FROM "{}".journal WHERE book = 1)", store.schema));
  end.step();
  return value_at<std::uint64_t>(end, 0);
}

void download_journal(cluster_data const& cluster,
                      journal_location const& location,
                      std::uint64_t last,
                      std::filesystem::path const& data_folder,
                      download_options const& options) {
  auto const source = open_cluster_journal(cluster, location);
  require_archive(*source);
  require_own_archive(*source, source->archive());
  auto const folder = data_folder / location.folder;
  if (options.is_for_verifying) {
    auto table = journal::sqlite_log{folder};
    journal::copy_rows(*source, table, {std::min(source->before_table().seq + 1, last), last});
    if (!cluster.archive.empty()) {
      create_directory_symlink(absolute(source->archive()), folder / journal::kArchiveFolder);
    }
  } else {
    journal::copy_journal(
        *source, folder, last,
        options.earlier.empty() ? options.earlier : options.earlier / location.folder);
  }
}

std::uint64_t upload_journal(std::filesystem::path const& folder,
                             postgres::mounted_store const& store,
                             std::filesystem::path const& archive) {
  if (!exists(folder / "journal.db")) {
    return 0;
  }
  auto const source = journal::open_checked_journal(folder);
  auto rows = journal::row_range{1, source->end().seq};
  if (!archive.empty()) {
    require_own_archive(*source, archive);
    rows = journal::copy_archive(*source, archive, rows.last);
  }
  auto target = journal::postgres_log{store};
  journal::copy_rows(*source, target, rows);
  return target.end().seq;
}

std::filesystem::path archive_of(cluster_data const& cluster, journal_location const& location) {
  return cluster.archive.empty() ? cluster.archive : cluster.archive / location.shared_name;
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

std::unique_ptr<journal::archived_log> open_cluster_journal(cluster_data const& cluster,
                                                            journal_location const& location) {
  return std::make_unique<journal::archived_log>(
      std::make_unique<journal::postgres_log>(
          store_in_database({.where = cluster.where}, location.store), journal::visible_rows::all),
      archive_of(cluster, location));
}

copy_report copy_database_to_folder(cluster_data const& cluster,
                                    std::filesystem::path const& folder,
                                    download_options const& options) {
  auto const& [where, key_file, archive] = cluster;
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
    if (is_journal_store(each) || !schema_has_tables(snapshot, store.schema)) {  // not needed yet
      continue;
    }
    auto file = sql::connection{path};
    add_tables(report, download_tables(pair_of(file, snapshot, store, each.file), each.file));
    if (each.file == kAuditLogFile) {
      write_logbook_end(folder, snapshot.query_text(fmt::format(
                                    R"(SELECT checkpoint FROM "{}".chain_end)", store.schema)));
    }
  }
  // Rows never change, so only the journals' ends must come from the snapshot.
  for (auto const& each : kJournalLocations) {
    journal_rows_of(report, each) =
        last_journal_row(snapshot, store_in_database({.where = where}, each.store));
  }
  snapshot.execute("COMMIT");
  for (auto const& each : kJournalLocations) {
    if (auto const last = journal_rows_of(report, each); last > 0) {
      download_journal(cluster, each, last, folder, options);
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

void back_up_database(cluster_data const& cluster,
                      std::filesystem::path const& target,
                      std::filesystem::path const& earlier) {
  auto const folder = target.has_filename() ? target : target.parent_path();
  auto const partial = clear_partial_backup(folder);
  try {
    copy_database_to_folder(cluster, partial, {.earlier = earlier});
    require_sound_copy(partial, partial);
    std::filesystem::rename(partial, folder);  // it replaces an empty folder
  } catch (...) {
    auto ignored = std::error_code{};
    remove_all(partial, ignored);
    throw;
  }
  require_segments(folder, kIncompleteBackup);
}

void upgrade_folder(std::filesystem::path const& folder) {
  prepare_stores(folder, require_stores(folder));
  upgrade_databases(folder, keys_of_folder(folder));
  record_stores(folder);
}

copy_report copy_folder_to_database(std::filesystem::path const& folder,
                                    cluster_data const& cluster) {
  auto const& where = cluster.where;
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
      continue;
    }
    auto file = sql::connection{folder / each.file};
    add_tables(report, copy_tables_to_database(pair_of(file, db, store, each.file)));
  }
  for (auto const& each : kJournalLocations) {
    journal_rows_of(report, each) = upload_journal(
        folder / each.folder, store_in_database(mount, each.store), archive_of(cluster, each));
  }
  write_logbook_end(mount_point, read_logbook_end(folder));
  require_whole_audit_log(mount_point, keys);
  record_schemas(db, where);
  remove_all(mount_point);
  return report;
}

}  // namespace chepiao::app
