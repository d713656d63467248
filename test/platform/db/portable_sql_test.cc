// The subset of docs/internals/sql.md: each test runs on both back ends and expects the same.

#include <array>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <sqlite3.h>

#include "platform/db/open_database.h"
#include "test/platform/db/postgres_fixture.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

constexpr auto kPortableTables = R"sql(
CREATE TABLE notes (
  id    INTEGER PRIMARY KEY AUTOINCREMENT,  -- a comment; with a semicolon
  user  INTEGER,
  text  TEXT NOT NULL DEFAULT 'none',
  data  BLOB NOT NULL DEFAULT x''
) STRICT;
CREATE INDEX notes_of ON notes (user, id);
CREATE TABLE tags (
  note  INTEGER NOT NULL REFERENCES notes ON DELETE CASCADE,
  name  TEXT NOT NULL,
  PRIMARY KEY (note, name)
) STRICT, WITHOUT ROWID;
INSERT INTO notes (user, text) VALUES (7, 'b'), (8, 'B'), (NULL, 'a');
)sql";

class portable_sql : public testing::TestWithParam<sql::dialect> {
 protected:
  void SetUp() override {
    if (GetParam() == sql::dialect::postgres) {
      if (test::postgres_url().empty()) {
        GTEST_SKIP() << "needs PostgreSQL; it runs in the suite postgres/platform/db";
      }
      mount_.emplace(folder_.path(), test::kMountedStores,
                     postgres::mount_options{.where = installation_.emplace().where(), .epoch = 1});
    }
    db_.emplace(open_database(file(), durability::every_commit, {{1, kPortableTables}}));
    ASSERT_EQ(db().speaks(), GetParam());
  }

  std::filesystem::path file() const { return folder_.path() / "identity.db"; }
  sql::connection& db() { return db_.value(); }

  // The first column of all rows.
  template <typename... Values>
  std::string column(std::string_view sql, Values const&... values) {
    auto query = db().prepare(sql);
    fill(query, values...);
    auto rows = std::vector<std::string>{};
    while (query.step()) {
      rows.emplace_back(query.is_null(0) ? "NULL" : query.text(0));
    }
    return fmt::to_string(fmt::join(rows, " "));
  }

  int code_of(char const* sql) {
    return test::error_code_of([&] { db().execute(sql); });
  }

 private:
  test::temporary_folder folder_;
  std::optional<test::temporary_installation> installation_;
  std::optional<postgres::mount> mount_;
  std::optional<sql::connection> db_;
};

INSTANTIATE_TEST_SUITE_P(sqlite, portable_sql, testing::Values(sql::dialect::sqlite));
INSTANTIATE_TEST_SUITE_P(postgres, portable_sql, testing::Values(sql::dialect::postgres));

TEST_P(portable_sql, answers_queries) {
  auto const none = std::optional<int>{};
  EXPECT_EQ(column("SELECT user FROM notes ORDER BY id"), "7 8 NULL");
  EXPECT_EQ(column("SELECT text FROM notes ORDER BY text"), "B a b");
  EXPECT_EQ(column("SELECT id FROM notes ORDER BY user NULLS FIRST"), "3 1 2");
  EXPECT_EQ(column("SELECT id FROM notes WHERE user IS ?", none), "3");
  EXPECT_EQ(column("SELECT id FROM notes WHERE user IS NOT ? ORDER BY id", 7), "2 3");
  EXPECT_EQ(column("SELECT count(*) FROM notes WHERE ?1 IS NULL OR user = ?1", none), "3");
  EXPECT_EQ(column("SELECT count(*) FROM notes WHERE ?1 IS NULL OR user = ?1", 8), "1");
  EXPECT_EQ(column("SELECT ?3", 1, "unused", 5), "5");
  EXPECT_EQ(column("SELECT id FROM notes n INDEXED BY notes_of WHERE n.user = 7 AND +text = 'b'"),
            "1");
  EXPECT_EQ(column("SELECT id FROM notes NOT INDEXED ORDER BY id LIMIT -1 OFFSET ?", 1), "2 3");
  EXPECT_EQ(column("SELECT max(id) FROM (SELECT id FROM notes ORDER BY id LIMIT 2)"), "2");
  EXPECT_EQ(column("SELECT count(*) FROM notes CROSS JOIN tags ON id = note"), "0");
  EXPECT_EQ(column("SELECT iif(id = 1, min(id, 0), ifnull(user, -1)) FROM notes ORDER BY id"),
            "0 8 -1");
  EXPECT_EQ(column("SELECT instr('abc', ?)", "c"), "3");
  EXPECT_EQ(column("SELECT unicode(substr('AB', id)) << 35 FROM notes WHERE id > 1 ORDER BY id"),
            "2267742732288 NULL");
  EXPECT_EQ(
      column("SELECT id FROM notes WHERE text IN (SELECT value FROM json_each(?))", R"(["a"])"),
      "3");
  EXPECT_EQ(
      column("SELECT id FROM notes WHERE user IN (SELECT CAST(value AS INTEGER) FROM json_each(?))",
             "[8,9]"),
      "2");
  EXPECT_EQ(column("SELECT user = 7 FROM notes ORDER BY id"), "1 0 NULL");
}

TEST_P(portable_sql, keeps_integers_whole) {
  using limits = std::numeric_limits<std::int64_t>;
  for (auto const value :
       std::to_array<std::int64_t>({limits::min(), -10'000, 0, 100'000'000, limits::max()})) {
    run_once(db(), "UPDATE notes SET user = ? WHERE id = 1", value);
    EXPECT_EQ(column("SELECT user FROM notes WHERE id = 1"), std::to_string(value));
    EXPECT_EQ(column("SELECT sum(user) FROM notes WHERE id = 1"), std::to_string(value));
  }
  EXPECT_THROW(column("SELECT sum(user) FROM notes"), sql::error);
}

TEST_P(portable_sql, keeps_any_bytes_in_text_and_blobs) {
  auto const texts =
      std::vector<std::string>{"",     "北京",       std::string{"a\0b", 3},   "\xB1\xB1\xBE\xA9",
                               "\xB1", "\U0010FEB1", std::string(300'000, 'x')};
  for (auto const& text : texts) {
    run_once(db(), "INSERT INTO notes (text, data) VALUES (?, ?)", text,
             std::as_bytes(std::span{text}));
  }
  for (auto const& text : texts) {
    EXPECT_EQ(column("SELECT text FROM notes WHERE text = ?", text), text);
    EXPECT_EQ(column("SELECT data FROM notes WHERE text = ?", text), text);
  }
}

TEST_P(portable_sql, inserts_ignores_and_replaces) {
  EXPECT_EQ(column("INSERT INTO notes (user) VALUES (9) RETURNING id"), "4");
  run_once(db(), "INSERT OR IGNORE INTO notes (id, user) VALUES (?, 1)", 1);
  EXPECT_EQ(db().changes(), 0);
  EXPECT_EQ(column("INSERT OR REPLACE INTO notes (id, user) VALUES (?, ?) RETURNING text", 1, 2),
            "none");
  db().execute(
      "INSERT OR REPLACE INTO tags VALUES (2, 'x'); INSERT OR REPLACE INTO tags VALUES (2, 'x')");
  EXPECT_EQ(column("SELECT name FROM tags"), "x");
  run_once(db(), "DELETE FROM notes WHERE id > 1");
  EXPECT_EQ(db().changes(), 3);
  EXPECT_EQ(column("SELECT name FROM tags"), "");
}

TEST_P(portable_sql, undoes_only_the_statement_that_failed) {
  auto work = transaction{db()};
  db().execute("DELETE FROM notes WHERE id = 3");
  EXPECT_EQ(code_of("UPDATE notes SET text = NULL"), SQLITE_CONSTRAINT_NOTNULL);
  EXPECT_EQ(code_of("INSERT INTO tags VALUES (99, 'x')"), SQLITE_CONSTRAINT_FOREIGNKEY);
  EXPECT_THROW(column("SELECT nothing FROM nowhere"), sql::error);
  EXPECT_THROW(
      run_once(db(), "INSERT INTO notes (id, text) VALUES (1, ?)", std::string(99'000, 'x')),
      sql::error);
  db().execute("DELETE FROM notes WHERE id = 2");
  work.commit();
  EXPECT_EQ(open_reader(file()).query_text("SELECT sum(id) FROM notes"), "1");
}

TEST_P(portable_sql, rolls_back_and_refuses_misplaced_transaction_commands) {
  EXPECT_EQ(code_of("COMMIT"), SQLITE_ERROR);
  EXPECT_EQ(code_of("UPDATE notes SET text = NULL"), SQLITE_CONSTRAINT_NOTNULL);
  {
    auto const work = transaction{db()};
    db().execute("DELETE FROM notes");
    EXPECT_EQ(code_of("BEGIN IMMEDIATE"), SQLITE_ERROR);
  }
  EXPECT_EQ(column("SELECT count(*) FROM notes"), "3");
}

TEST_P(portable_sql, gives_a_reader_a_snapshot_and_no_writes) {
  auto reader = open_reader(file());
  reader.execute("BEGIN");
  EXPECT_EQ(reader.query_text("SELECT count(*) FROM notes"), "3");
  db().execute("DELETE FROM notes");
  EXPECT_EQ(reader.query_text("SELECT count(*) FROM notes"), "3");
  reader.execute("COMMIT");
  EXPECT_EQ(reader.query_text("SELECT count(*) FROM notes"), "0");
  EXPECT_EQ(test::error_code_of([&] { reader.execute("DELETE FROM notes"); }), SQLITE_READONLY);
}

TEST_P(portable_sql, runs_statements_while_another_is_being_read) {
  auto rows = db().prepare("SELECT id FROM notes WHERE id < 3 ORDER BY id");
  while (rows.step()) {
    run_once(db(), "INSERT INTO tags VALUES (?, 'seen')", rows.integer(0));
  }
  EXPECT_EQ(column("SELECT note FROM tags ORDER BY note"), "1 2");
}

TEST_P(portable_sql, migrates_and_refuses_a_newer_version) {
  auto steps = std::vector<migration>{{1, kPortableTables},
                                      {2, "ALTER TABLE notes ADD COLUMN at INTEGER DEFAULT 5"}};
  EXPECT_EQ(open_database(file(), durability::every_commit, steps)
                .query_text("SELECT sum(at) FROM notes"),
            "15");
  EXPECT_THROW(open_database(file(), durability::every_commit, {steps[0]}), unusable_database);

  steps.push_back({3, "DELETE FROM notes; DELETE FROM nowhere"});
  EXPECT_THROW(open_database(file(), durability::every_commit, steps), sql::error);
  EXPECT_EQ(column("SELECT count(*) FROM notes"), "3");
  EXPECT_TRUE(store_exists(file()));
  EXPECT_FALSE(store_exists(file().parent_path() / "outbox.db"));
}

}  // namespace
}  // namespace chepiao
