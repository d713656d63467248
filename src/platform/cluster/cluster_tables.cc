#include "platform/cluster/cluster_tables.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/scan.h"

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

// Tables of their own, because ALTER TABLE would stop the renewals of a running leader for as long
// as a backup reads.
constexpr auto kFitnessTables = R"(
CREATE TABLE IF NOT EXISTS cluster_settings(
  book     bigint PRIMARY KEY,
  settings varchar NOT NULL);
CREATE TABLE IF NOT EXISTS node_detail(
  name     varchar PRIMARY KEY,
  instance varchar NOT NULL,
  settings varchar NOT NULL,
  problems varchar NOT NULL,
  seen_at  timestamptz NOT NULL);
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

std::string encode_problems(std::vector<node_problem> const& problems) {
  auto text = std::string{};
  for (auto const& each : problems) {
    text += fmt::format("{} {}\n", each.code, each.detail);
  }
  return text;
}

std::vector<node_problem> decode_problems(std::string_view text) {
  auto problems = std::vector<node_problem>{};
  while (!text.empty()) {
    auto line = take_field(text, '\n');
    auto const code = take_field(line, ' ');
    problems.push_back({std::string{code}, std::string{line}});
  }
  return problems;
}

// A node of an earlier release writes no details, and may have left those of a later one behind.
void add_details(sql::connection& db, std::vector<node_report>& reports) {
  auto query = db.prepare(R"(
SELECT name, instance, settings, problems FROM node_detail JOIN node USING (name)
WHERE node_detail.seen_at >= node.seen_at)");
  while (query.step()) {
    auto const report = std::ranges::find(reports, query.text(0), &node_report::name);
    if (report != reports.end()) {
      report->instance = query.text(1);
      report->settings = query.text(2);
      report->problems = decode_problems(query.text(3));
    }
  }
}

}  // namespace

bool has_cluster_tables(sql::connection& db) {
  return has_table(db, "node");
}

void create_cluster_tables(sql::connection& db, postgres::database const& where) {
  postgres::create_fences(db, where, {});
  if (has_table(db, "node_detail")) {
    return;
  }
  auto creation = transaction{db};
  // IF NOT EXISTS alone fails when two nodes start at once.
  db.query_text("SELECT count(*) FROM pg_advisory_xact_lock(hashtext('chepiao cluster tables'))");
  if (!has_cluster_tables(db)) {
    db.execute(kClusterTables);
  }
  db.execute(kFitnessTables);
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

std::optional<std::string> read_cluster_settings(sql::connection& db) {
  if (!has_table(db, "cluster_settings")) {
    return std::nullopt;
  }
  auto query = db.prepare("SELECT settings FROM cluster_settings");
  return query.step() ? std::optional{std::string{query.text(0)}} : std::nullopt;
}

bool propose_cluster_settings(sql::connection& db, std::string const& settings) {
  run_once(db, "INSERT INTO cluster_settings VALUES (1, ?1) ON CONFLICT (book) DO NOTHING",
           settings);
  return read_cluster_settings(db) == settings;
}

void clear_cluster_settings(sql::connection& db) {
  db.execute("DELETE FROM cluster_settings");
}

bool accept_settings_of(sql::connection& db, std::string const& node) {
  if (!has_table(db, "node_detail")) {
    return false;
  }
  run_once(db, R"(
INSERT INTO cluster_settings SELECT 1, settings FROM node_detail WHERE name = ?1
ON CONFLICT (book) DO UPDATE SET settings = excluded.settings)",
           node);
  return db.changes() == 1;
}

bool is_name_taken(sql::connection& db, std::string const& name, std::string const& instance) {
  run_once(db, "SELECT count(*) FROM pg_advisory_xact_lock(hashtext('chepiao node ' || ?1))", name);
  auto query = db.prepare(
      fmt::format("SELECT 1 FROM node_detail WHERE name = ?1 AND instance <> ?2 AND {} < ?3",
                  age_ms("seen_at")));
  return fill(query, name, instance, milliseconds{kLostAfter}.count()).step();
}

void write_report(sql::connection& db, node_report const& r) {
  run_once(db, R"(
INSERT INTO node VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, clock_timestamp())
ON CONFLICT (name) DO UPDATE SET release = ?2, format = ?3, address = ?4, key_fingerprints = ?5,
  applied_seq = ?6, catalog_version = ?7, ready = ?8, seen_at = clock_timestamp())",
           r.name, r.release, r.format, r.address, r.key_fingerprints, r.applied_seq,
           r.catalog_version, r.is_ready);
  run_once(db, R"(
INSERT INTO node_detail SELECT name, ?2, ?3, ?4, seen_at FROM node WHERE name = ?1
ON CONFLICT (name) DO UPDATE SET instance = ?2, settings = ?3, problems = ?4,
  seen_at = excluded.seen_at)",
           r.name, r.instance, r.settings, encode_problems(r.problems));
}

std::vector<node_report> read_reports(sql::connection& db) {
  auto query = db.prepare(fmt::format(R"(
SELECT name, release, address, key_fingerprints, applied_seq, catalog_version, ready, format, {}
FROM node WHERE seen_at > now() - interval '1 day' ORDER BY name LIMIT 1000)",
                                      age_ms("seen_at")));
  auto out = std::vector<node_report>{};
  while (query.step()) {
    auto& r = out.emplace_back();
    read_row(query, r.name, r.release, r.address, r.key_fingerprints, r.applied_seq,
             r.catalog_version, r.is_ready, r.format);
    r.age = milliseconds{query.integer(8)};
  }
  if (has_table(db, "node_detail")) {
    add_details(db, out);
  }
  return out;
}

void remove_report(sql::connection& db, std::string const& name) {
  run_once(db, "DELETE FROM node WHERE name = ?1", name);
  run_once(db, "DELETE FROM node_detail WHERE name = ?1", name);
}

void remove_old_reports(sql::connection& db) {
  db.execute("DELETE FROM node WHERE seen_at < now() - interval '1 day'");
  db.execute("DELETE FROM node_detail WHERE seen_at < now() - interval '1 day'");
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
