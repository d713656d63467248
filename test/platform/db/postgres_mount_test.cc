#include <array>
#include <filesystem>
#include <stdexcept>
#include <string_view>
#include <vector>

#include <gmock/gmock.h>

#include "platform/db/open_database.h"
#include "platform/db/rewrite_tables.h"
#include "test/platform/db/postgres_fixture.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

class postgres_mount : public test::postgres_fixture {
 protected:
  sql::connection open(char const* file) const {
    return open_database(folder.path() / file, durability::every_commit, steps);
  }

  test::temporary_folder folder;
  std::vector<migration> steps = {{1, "CREATE TABLE people (name TEXT)"}};
};

TEST_F(postgres_mount, moves_only_primary_stores_and_only_while_it_lasts) {
  {
    auto const mounted =
        postgres::mount{folder.path() / "", test::kMountedStores, {.where = where(), .epoch = 1}};
    EXPECT_EQ(open("agency/../identity.db").speaks(), sql::dialect::postgres);
    EXPECT_EQ(open("agency/bureau.db").speaks(), sql::dialect::postgres);
    EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
    EXPECT_EQ(open("store.db").speaks(), sql::dialect::sqlite);
    EXPECT_THROW((postgres::mount{folder.path(), test::kMountedStores, {.where = where()}}),
                 std::logic_error);
  }
  EXPECT_EQ(open("identity.db").speaks(), sql::dialect::sqlite);
}

TEST_F(postgres_mount, only_reads_without_an_epoch) {
  {
    auto const mounted =
        postgres::mount{folder.path(), test::kMountedStores, {.where = where(), .epoch = 1}};
    open("identity.db").execute("INSERT INTO people VALUES ('Li')");
  }
  auto const mounted = postgres::mount{folder.path(), test::kMountedStores, {.where = where()}};
  EXPECT_EQ(open("identity.db").query_text("SELECT name FROM people"), "Li");
  EXPECT_THROW(open("identity.db").execute("DELETE FROM people"), sql::error);
  EXPECT_THROW(open("outbox.db"), unusable_database);
}

TEST_F(postgres_mount, does_not_let_a_deposed_node_migrate) {
  auto const mounted =
      postgres::mount{folder.path(), test::kMountedStores, {.where = where(), .epoch = 1}};
  take_over(2);
  EXPECT_THROW(open("identity.db"), postgres::deposed);
  EXPECT_FALSE(store_exists(folder.path() / "identity.db"));
}

TEST_F(postgres_mount, ends_a_snapshot_that_would_block_a_migration) {
  auto const mounted =
      postgres::mount{folder.path(), test::kMountedStores, {.where = where(), .epoch = 1}};
  auto idle = open("identity.db");
  auto backup = open_reader(folder.path() / "identity.db");
  backup.execute("BEGIN; SELECT * FROM people");
  steps.push_back({2, "ALTER TABLE people ADD COLUMN age INTEGER"});
  EXPECT_EQ(open("identity.db").query_text("SELECT count(age) FROM people"), "0");
  EXPECT_THROW(backup.execute("COMMIT"), postgres::connection_lost);
  EXPECT_EQ(idle.query_text("SELECT count(*) FROM people"), "0");
}

TEST_F(postgres_mount, rewrites_tables_so_that_deleted_values_leave_their_files) {
  auto const mounted =
      postgres::mount{folder.path(), test::kMountedStores, {.where = where(), .epoch = 1}};
  auto db = open("identity.db");
  db.execute("INSERT INTO people VALUES ('kept name'), ('erased name')");
  auto older = admin();
  older.execute("BEGIN");
  older.execute("SELECT * FROM items");
  db.execute("DELETE FROM people WHERE name = 'erased name'");
  auto const is_in_file = [&](std::string_view name) {
    admin().execute("CHECKPOINT");
    return db.query_text(fmt::format("SELECT position('{}'::bytea IN pg_read_binary_file("
                                     "pg_relation_filepath('people'))) > 0",
                                     name)) == "1";
  };
  ASSERT_TRUE(is_in_file("erased name"));

  auto const stores = std::to_array<std::string_view>({"identity", "outbox"});
  auto const people = where().prefix + "_identity.people";
  auto const left_out = [&](postgres::rewrite_limits const& limits) {
    return postgres::rewrite_tables(where(), stores, limits).left_out;
  };
  // That snapshot locks another table, but a rewrite would keep the deleted row for it.
  EXPECT_THAT(left_out({.snapshot_wait = {}}), testing::Contains(people));
  older.execute("COMMIT");
  EXPECT_THAT(left_out({.table_bytes = 0}), testing::Contains(people));
  older.execute("BEGIN IMMEDIATE");
  older.execute(fmt::format("LOCK {} IN ACCESS SHARE MODE", people));
  EXPECT_THAT(left_out({.lock_wait = milliseconds{10}}), testing::Contains(people));
  older.execute("COMMIT");

  EXPECT_EQ(
      postgres::rewrite_tables(
          where(), stores, {.lock_wait = kPatient, .duration = kPatient, .snapshot_wait = kPatient})
          .rewritten,
      2U);
  EXPECT_FALSE(is_in_file("erased name"));
  EXPECT_TRUE(is_in_file("kept name"));
}

}  // namespace
}  // namespace chepiao
