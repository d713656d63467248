#include "server/storage/store_list.h"

#include <set>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/base/io.h"
#include "platform/crypto/key_ring.h"
#include "server/storage/database_stamp.h"
#include "server/storage/store_registry.h"
#include "server/storage/store_schemas.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao::app {
namespace {

std::multiset<std::string> blob_columns(sql::connection& db) {
  auto rows = db.prepare(
      "SELECT t.name || '.' || c.name FROM sqlite_schema t, pragma_table_info(t.name) c "
      "WHERE t.type = 'table' AND upper(c.type) = 'BLOB'");
  auto out = std::multiset<std::string>{};
  while (rows.step()) {
    out.emplace(rows.text(0));
  }
  return out;
}

TEST(store_list, declares_every_blob_column_as_encrypted_or_plain) {
  auto const folder = test::temporary_folder{};
  auto files = system_io{};
  auto random = test::seeded_rng{1};
  upgrade_databases(folder.path(), create_keys(files, random, folder.path() / "identity.key"));
  for (auto const& store : all_stores()) {
    if (!is_database(store)) {
      continue;
    }
    auto db = sql::connection{folder.path() / store.name};
    auto declared = std::multiset<std::string>(store.plain_blobs.begin(), store.plain_blobs.end());
    for (auto const& c : store.encrypted) {
      declared.insert(fmt::format("{}.{}", c.table, c.column));
      EXPECT_NO_THROW(db.prepare(fmt::format("SELECT {}, {}, {}, {} FROM {}", c.cell_column,
                                             c.cell_row, c.order, c.sqlite_order, c.table)));
    }
    EXPECT_EQ(blob_columns(db), declared) << store.name;
  }
}

TEST(store_list, leads_every_additive_migration_to_the_current_version) {
  auto const folder = test::temporary_folder{};
  auto files = system_io{};
  auto random = test::seeded_rng{1};
  upgrade_databases(folder.path(), create_keys(files, random, folder.path() / "identity.key"));
  for (auto const& store : all_stores()) {
    for (auto const& step : store.additive_migrations) {
      auto db = sql::connection{folder.path() / store.name};
      EXPECT_EQ(std::to_string(step.to), db.query_text("PRAGMA user_version")) << store.name;
    }
  }
}

TEST(store_list, gives_every_table_an_age_limit_or_a_reason_for_none) {
  auto const folder = test::temporary_folder{};
  auto files = system_io{};
  auto random = test::seeded_rng{1};
  upgrade_databases(folder.path(), create_keys(files, random, folder.path() / "identity.key"));
  for (auto const& store : all_stores()) {
    if (!is_database(store)) {
      continue;
    }
    auto declared = std::multiset<std::string>(store.expiring.begin(), store.expiring.end());
    for (auto const& [reason, tables] : store.exempt) {
      EXPECT_FALSE(reason.empty());
      for (auto const table : tables) {
        declared.emplace(table);
      }
    }
    declared.erase("chain_end");  // on PostgreSQL only
    auto db = sql::connection{folder.path() / store.name};
    auto rows = db.prepare(
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'");
    auto present = std::multiset<std::string>{};
    while (rows.step()) {
      present.emplace(rows.text(0));
    }
    EXPECT_EQ(present, declared) << store.name;
  }
}

TEST(store_list, creates_the_schema_of_a_database_that_nothing_has_opened) {
  auto const folder = test::temporary_folder{};
  prepare_stores(folder.path(), {});
  EXPECT_FALSE(read_header(folder.path() / "back_office.db").value().is_blank);
}

TEST(store_list, has_complete_definitions) {
  auto schemas = std::set<std::string>{""};
  for (auto const& store : all_stores()) {
    SCOPED_TRACE(store.name);
    EXPECT_EQ(&store_named(store.name), &store);
    EXPECT_EQ(!store.loss.empty(), is_required(store));
    EXPECT_EQ(schemas.emplace(store.postgres_name).second,
              is_database(store) || store.kind == store_kind::journal);
    // key_keeper re-encrypts identity.db.
    EXPECT_EQ(store.key != nullptr, !store.encrypted.empty() && store.name != "identity.db");
    for (auto const name : store.depends_on) {
      EXPECT_NO_THROW(store_named(name));
    }
  }
}

TEST(store_list, keeps_the_released_schema_names) {
  for (auto const& released : test::kMountedStores) {
    EXPECT_EQ(store_named(released.file).postgres_name, released.name);
  }
}

}  // namespace
}  // namespace chepiao::app
