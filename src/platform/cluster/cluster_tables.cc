#include "platform/cluster/cluster_tables.h"

#include <fmt/format.h>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::cluster {
namespace {

constexpr auto kClusterTables = R"(
CREATE TABLE IF NOT EXISTS leader(
  book       bigint PRIMARY KEY,
  epoch      bigint NOT NULL DEFAULT 0,
  node       varchar NOT NULL DEFAULT '',
  address    varchar NOT NULL DEFAULT '',
  renewals   bigint NOT NULL DEFAULT 0,
  length_ms  bigint NOT NULL DEFAULT 0,
  renewed_at timestamptz NOT NULL DEFAULT now(),
  format     bigint NOT NULL DEFAULT 1);
INSERT INTO leader(book) VALUES (1) ON CONFLICT (book) DO NOTHING;
CREATE TABLE IF NOT EXISTS node(
  name             varchar PRIMARY KEY,
  release          varchar NOT NULL,
  format           bigint NOT NULL,
  address          varchar NOT NULL,
  key_fingerprints varchar NOT NULL,
  applied_seq      bigint NOT NULL,
  catalog_version  bigint NOT NULL,
  ready            bigint NOT NULL,
  seen_at          timestamptz NOT NULL);
)";

std::string age_ms(std::string_view column) {
  return fmt::format("greatest(0, extract(epoch FROM clock_timestamp() - {}) * 1000)::bigint",
                     column);
}

bool has_table(sql::connection& db, std::string const& name) {
  auto query = db.prepare("SELECT count(to_regclass(?1))");
  fill(query, name).step();
  return query.integer(0) != 0;
}

}  // namespace

bool has_cluster_tables(sql::connection& db) {
  return has_table(db, "node");
}

void create_cluster_tables(sql::connection& db, postgres::database const& where) {
  postgres::create_fences(db, where, {});
  if (has_cluster_tables(db)) {
    return;
  }
  auto creation = transaction{db};
  // IF NOT EXISTS alone fails when two nodes start at once.
  db.query_text("SELECT count(*) FROM pg_advisory_xact_lock(hashtext('chepiao cluster tables'))");
  db.execute(kClusterTables);
  creation.commit();
}

lease_row read_lease(sql::connection& db) {
  auto query = db.prepare(
      fmt::format("SELECT epoch, node, address, renewals, format, length_ms, {} FROM leader",
                  age_ms("renewed_at")));
  auto row = lease_row{};
  if (query.step()) {
    read_row(query, row.epoch, row.node, row.address, row.renewals, row.format);
    row.length = milliseconds{query.integer(5)};
    row.age = milliseconds{query.integer(6)};
  }
  return row;
}

void write_report(sql::connection& db, node_report const& r) {
  run_once(db, R"(
INSERT INTO node VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, clock_timestamp())
ON CONFLICT (name) DO UPDATE SET release = ?2, format = ?3, address = ?4, key_fingerprints = ?5,
  applied_seq = ?6, catalog_version = ?7, ready = ?8, seen_at = clock_timestamp())",
           r.name, r.release, kClusterFormat, r.address, r.key_fingerprints, r.applied_seq,
           r.catalog_version, r.is_ready);
}

std::vector<node_report> read_reports(sql::connection& db) {
  auto query = db.prepare(fmt::format(R"(
SELECT name, release, address, key_fingerprints, applied_seq, catalog_version, ready, {}
FROM node WHERE seen_at > now() - interval '1 day' ORDER BY name LIMIT 1000)",
                                      age_ms("seen_at")));
  auto out = std::vector<node_report>{};
  while (query.step()) {
    auto& r = out.emplace_back();
    read_row(query, r.name, r.release, r.address, r.key_fingerprints, r.applied_seq,
             r.catalog_version, r.is_ready);
    r.age = milliseconds{query.integer(7)};
  }
  return out;
}

void remove_report(sql::connection& db, std::string const& name) {
  run_once(db, "DELETE FROM node WHERE name = ?1", name);
}

void remove_old_reports(sql::connection& db) {
  db.execute("DELETE FROM node WHERE seen_at < now() - interval '1 day'");
}

replication_state read_replication(sql::connection& db) {
  // A role without pg_monitor sees the standbys but not their state. If commits wait for one, it is
  // among those.
  auto query = db.prepare(R"(
SELECT length(current_setting('synchronous_standby_names'))::bigint,
       (SELECT count(*) FROM pg_stat_replication
        WHERE coalesce(sync_state, 'sync') IN ('sync', 'quorum')))");
  query.step();
  auto const is_required = query.integer(0) > 0;
  return {.is_required = is_required,
          .synchronous_standbys = is_required ? static_cast<int>(query.integer(1)) : 0};
}

std::uint64_t read_journal_end(sql::connection& db, postgres::database const& where) {
  auto const table = fmt::format(R"("{}_sales_journal".journal)", where.prefix);
  if (!has_table(db, table)) {
    return 0;
  }
  auto query =
      db.prepare(fmt::format("SELECT coalesce(max(seq), 0) FROM {} WHERE book = 1", table));
  query.step();
  return static_cast<std::uint64_t>(query.integer(0));
}

}  // namespace chepiao::cluster
