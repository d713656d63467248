#include "platform/db/page_capture.h"

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/db/open_database.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::sql::page_capture_tests {
namespace {

class captured_pages : public testing::Test {
 protected:
  connection open() const {
    return open_database(
        file, durability::in_order,
        {{1, "CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB); CREATE INDEX i ON t (v)"}});
  }
  static void insert(connection& db, std::uint64_t rows) {
    db.execute(
        fmt::format("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {}) "
                    "INSERT INTO t (v) SELECT randomblob(700) FROM n",
                    rows));
  }
  void apply(page_changes const& changes) const {
    if (changes.pages.empty()) return;
    auto out = std::fstream{copy, std::ios::in | std::ios::out | std::ios::binary};
    for (auto const& [number, page] : changes.pages) {
      out.seekp(static_cast<std::streamoff>((number - 1) * page.size())) << page;
    }
    out.close();
    resize_file(copy, changes.file_bytes);
  }
  static std::string rows_of(connection& db) {
    return db.query_text("SELECT group_concat(id || hex(substr(v, 690))) FROM t") +
           db.query_text("PRAGMA integrity_check");
  }

  test::temporary_folder folder;
  std::filesystem::path const file = folder.path() / "source.db";
  std::filesystem::path const copy = folder.path() / "copy.db";
};

TEST_F(captured_pages, keep_a_copy_equal_through_rollbacks_spills_and_checkpoints) {
  auto capture = page_capture{file};
  auto first = open();
  auto second = open();
  first.execute("PRAGMA cache_size = 5");  // so that frames are written early, and again
  capture.start();
  backup(first, copy);
  auto random = test::seeded_rng{1};
  for (auto step = 0; step < 150; ++step) {
    auto& db = random.next_u64() % 4 == 0 ? second : first;
    db.execute("BEGIN");
    insert(db, random.next_u64() % 30);
    db.execute("SAVEPOINT part; UPDATE t SET v = randomblob(700) WHERE id % 7 = 0");
    if (random.next_u64() % 2 == 0) db.execute("ROLLBACK TO part");
    db.execute(fmt::format("DELETE FROM t WHERE id % 5 = {}", random.next_u64() % 8));
    db.execute(random.next_u64() % 4 == 0 ? "ROLLBACK" : "COMMIT");
    if (random.next_u64() % 10 == 0)
      db.execute(step % 2 == 0 ? "VACUUM" : "PRAGMA wal_checkpoint(TRUNCATE)");
    if (random.next_u64() % 3 == 0) continue;
    apply(capture.take().value());
    auto copied = connection{copy};
    ASSERT_EQ(rows_of(copied), rows_of(db)) << "step " << step;
  }
}

TEST_F(captured_pages, do_not_include_an_open_transaction) {
  auto capture = page_capture{file};
  auto db = open();
  capture.start();
  db.execute("PRAGMA cache_size = 5; BEGIN");
  insert(db, 100);
  EXPECT_TRUE(capture.take().value().pages.empty());
  db.execute("COMMIT");
  EXPECT_GT(capture.take().value().pages.size(), 30);
}

TEST_F(captured_pages, are_given_up_above_their_limit_while_writes_go_on) {
  auto capture = page_capture{file, 100'000};
  auto db = open();
  capture.start();
  for (auto i = 0; i < 100; ++i) {
    insert(db, 2);
  }
  EXPECT_FALSE(capture.take());
  EXPECT_EQ(db.query_text("SELECT count(*) FROM t"), "200");
  capture.start();
  insert(db, 1);
  EXPECT_FALSE(capture.take().value().pages.empty());
}

}  // namespace
}  // namespace chepiao::sql::page_capture_tests
