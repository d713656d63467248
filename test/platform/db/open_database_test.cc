#include "platform/db/open_database.h"

#include <barrier>
#include <fstream>
#include <future>

#include <gtest/gtest.h>

#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

class migrations : public ::testing::Test {
 protected:
  sql::connection open(std::vector<migration> const& steps) const {
    return open_database(file_, durability::every_commit, steps);
  }
  std::string query(std::string const& sql) const { return sql::connection{file_}.query_text(sql); }
  std::string version() const { return query("PRAGMA user_version"); }
  std::string applied() const { return query("SELECT group_concat(n) FROM steps"); }

  migration const first_{1, "CREATE TABLE steps (n INTEGER); INSERT INTO steps VALUES (1)"};
  migration const second_{2, "INSERT INTO steps VALUES (2)"};
  migration const third_{3, "INSERT INTO steps VALUES (3)"};
  test::temporary_folder folder_;
  std::filesystem::path const file_ = folder_.path() / "some.db";
};

TEST_F(migrations, all_run_in_order_on_a_fresh_file) {
  auto db = open({first_, second_, third_});
  EXPECT_EQ(applied(), "1,2,3");
  EXPECT_EQ(version(), "3");
  EXPECT_EQ(db.query_text("PRAGMA journal_mode"), "wal");
  EXPECT_EQ(db.query_text("PRAGMA synchronous"), "2");
  EXPECT_EQ(db.query_text("PRAGMA foreign_keys"), "1");
  using std::filesystem::perms;
  EXPECT_EQ(std::filesystem::status(file_).permissions(), perms::owner_read | perms::owner_write);
}

TEST_F(migrations, only_the_missing_ones_run) {
  open({first_});
  open({first_, second_, third_});
  open({first_, second_, third_});
  EXPECT_EQ(applied(), "1,2,3");
  EXPECT_EQ(version(), "3");
}

TEST_F(migrations, one_that_fails_half_way_is_undone_and_earlier_ones_stay) {
  auto const broken = migration{3, third_.sql + "; INSERT INTO missing VALUES (0)"};
  EXPECT_THROW(open({first_, second_, broken}), sql::error);
  EXPECT_EQ(applied(), "1,2");
  EXPECT_EQ(version(), "2");
  open({first_, second_, third_});
  EXPECT_EQ(applied(), "1,2,3");
}

TEST_F(migrations, a_newer_file_is_refused_and_unchanged) {
  open({first_, second_, third_});
  EXPECT_THROW(open({first_, second_}), unusable_database);
  EXPECT_EQ(applied(), "1,2,3");
  EXPECT_EQ(version(), "3");
}

TEST_F(migrations, a_list_that_starts_later_refuses_older_files) {
  open({first_});
  EXPECT_THROW(open({{2, first_.sql}, third_}), unusable_database);
  std::filesystem::remove(file_);
  open({{2, first_.sql}, third_});
  EXPECT_EQ(applied(), "1,3");
  EXPECT_EQ(version(), "3");
}

TEST_F(migrations, an_unversioned_file_is_accepted_only_by_a_list_from_zero) {
  sql::connection{file_}.execute("CREATE TABLE steps (n INTEGER)");
  auto const step = migration{1, "INSERT INTO steps VALUES (1)"};
  EXPECT_THROW(open({step}), unusable_database);
  EXPECT_EQ(query("PRAGMA journal_mode"), "delete");
  open({{0, "CREATE TABLE steps (n INTEGER)"}, step});
  EXPECT_EQ(applied(), "1");
  EXPECT_EQ(version(), "1");
}

TEST_F(migrations, a_file_that_is_no_database_is_refused) {
  std::ofstream{file_} << std::string(4096, 'x');
  EXPECT_THROW(open({first_}), unusable_database);
}

TEST_F(migrations, run_once_when_two_connections_open_a_shared_file_together) {
  auto start = std::barrier{2};
  auto const open_shared = [&] {
    start.arrive_and_wait();
    open_database(file_, durability::every_commit_without_wal, {first_, second_, third_});
  };
  auto other = std::async(std::launch::async, open_shared);
  open_shared();
  other.get();
  EXPECT_EQ(applied(), "1,2,3");
  EXPECT_EQ(query("PRAGMA journal_mode"), "delete");
}

}  // namespace
}  // namespace chepiao
