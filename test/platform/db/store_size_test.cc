#include "platform/db/store_size.h"

#include <gtest/gtest.h>

#include "platform/db/open_database.h"
#include "test/platform/db/postgres_fixture.h"
#include "test/support/temporary_folder.h"

namespace chepiao::store_size_tests {
namespace {

// About 2 MB with an index of 1 MB, 0.5 MB, and nothing.
sql::connection filled_store(std::filesystem::path const& file) {
  return open_database(file, durability::in_order, {{1, R"sql(
    CREATE TABLE large (id INTEGER PRIMARY KEY, a TEXT, b TEXT);
    CREATE INDEX large_by_a ON large (a);
    CREATE TABLE medium (a TEXT);
    CREATE TABLE empty (a TEXT);
    INSERT INTO large
      WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000)
      SELECT i, i || t, t FROM n, (SELECT replace('xxxxxxxxxx', 'x', '0123456789') AS t) AS filler;
    INSERT INTO medium SELECT a FROM large WHERE id <= 5000;
  )sql"}});
}

TEST(store_size, counts_small_tables_and_estimates_large_ones) {
  auto const folder = test::temporary_folder{};
  auto const file = folder.path() / "identity.db";
  auto db = filled_store(file);
  auto const counted = measure_store(file);
  auto const estimated = measure_store(file, 20);
  EXPECT_EQ(counted.tables.at("large"),
            std::stoll(db.query_text("SELECT sum(pgsize) FROM dbstat WHERE name LIKE 'large%'")));
  EXPECT_GT(counted.total, counted.tables.at("large") + counted.tables.at("medium"));
  EXPECT_EQ(estimated.tables.at("empty"), 4096);
  for (auto const* const table : {"large", "medium"}) {
    auto const bytes = static_cast<double>(counted.tables.at(table));
    EXPECT_NEAR(static_cast<double>(estimated.tables.at(table)), bytes, bytes / 4) << table;
  }
}

using postgres_store_size = test::postgres_fixture;

TEST_F(postgres_store_size, is_that_of_the_tables_in_its_schema) {
  auto const folder = test::temporary_folder{};
  auto const mounted =
      postgres::mount{folder.path(), test::kMountedStores, {.where = where(), .epoch = 1}};
  filled_store(folder.path() / "identity.db");
  auto const size = measure_store(folder.path() / "identity.db");
  EXPECT_GT(size.tables.at("large"), 3'000'000);
  EXPECT_LT(size.tables.at("empty"), 100'000);
  EXPECT_FALSE(size.tables.contains("items"));
  EXPECT_GT(size.total, size.tables.at("large") + size.tables.at("medium"));
}

}  // namespace
}  // namespace chepiao::store_size_tests
