#include "platform/db/lazy_file.h"

#include <atomic>
#include <memory>
#include <stdexcept>
#include <thread>

#include <gtest/gtest.h>

#include "platform/base/io.h"
#include "platform/db/sql.h"
#include "test/support/temporary_folder.h"

namespace chepiao::sql {
namespace {

// A table of 2,000 rows, in over a hundred chunks.
class lazy_database : public testing::Test {
 protected:
  static constexpr auto kChunk = std::size_t{8192};

  void SetUp() override {
    connection{folder.path() / "source.db"}.execute(R"(
      PRAGMA journal_mode = WAL;
      CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER, filler BLOB);
      WITH RECURSIVE ids(id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 2000)
      INSERT INTO t SELECT id, 1, zeroblob(500) FROM ids)");
    bytes = system_io{}.read(folder.path() / "source.db", 1U << 30U).value();
    lazy = std::make_unique<lazy_file>(
        file, lazy_file::source{bytes.size(), kChunk, [this](std::size_t i) { return chunk(i); }});
  }

  std::vector<std::byte> chunk(std::size_t index) {
    if (is_away) {
      throw std::runtime_error{"the source is away"};
    }
    ++fetched;
    auto const rest = std::span{bytes}.subspan(index * kChunk);
    auto const piece = rest.first(std::min(rest.size(), kChunk));
    return {piece.begin(), piece.end()};
  }
  void load_all() const {
    while (lazy->load_next()) {
    }
  }
  // As the next process finds it.
  std::string sum_after_restart() {
    lazy.reset();
    lazy_file::discard_unfinished(file);
    auto db = connection{file};
    EXPECT_EQ(db.query_text("PRAGMA integrity_check"), "ok");
    return db.query_text("SELECT sum(n) FROM t");
  }

  test::temporary_folder folder;
  std::filesystem::path file = folder.path() / "copy.db";
  std::vector<std::byte> bytes;
  std::atomic<int> fetched{0};
  bool is_away = false;
  std::unique_ptr<lazy_file> lazy;
};

TEST_F(lazy_database, fetches_only_what_is_read) {
  EXPECT_EQ(connection{file}.query_text("SELECT n FROM t WHERE id = 1500"), "1");
  EXPECT_LE(fetched, 3);
}

TEST_F(lazy_database, keeps_what_is_written_while_it_loads) {
  {
    auto db = connection{file};
    db.execute("PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 1");
    auto const loader = std::jthread{[this] { load_all(); }};
    for (auto id = 2000; id > 0; id -= 20) {
      db.execute("UPDATE t SET n = 2 WHERE id = " + std::to_string(id));
      db.execute("INSERT INTO t (n, filler) VALUES (1, zeroblob(500))");
    }
  }
  EXPECT_EQ(sum_after_restart(), "2200");
}

TEST_F(lazy_database, does_not_load_what_was_cut_off) {
  connection{file}.execute("PRAGMA secure_delete = OFF; DELETE FROM t WHERE id > 10; VACUUM");
  load_all();
  EXPECT_LT(file_size(file), 4 * kChunk);
  EXPECT_EQ(sum_after_restart(), "10");
}

TEST_F(lazy_database, fails_while_its_source_does_and_then_goes_on) {
  auto db = connection{file};
  is_away = true;
  EXPECT_THROW(db.query_text("SELECT sum(n) FROM t"), error);
  EXPECT_THROW(load_all(), std::runtime_error);
  is_away = false;
  load_all();
  EXPECT_EQ(db.query_text("SELECT sum(n) FROM t"), "2000");
}

TEST_F(lazy_database, is_discarded_if_its_process_ends_first) {
  lazy.reset();
  lazy_file::discard_unfinished(file);
  EXPECT_FALSE(exists(file));
}

TEST_F(lazy_database, leaves_a_new_file_of_its_name_alone) {
  std::filesystem::remove(file);
  connection{file}.execute("CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (7)");
  load_all();
  EXPECT_EQ(sum_after_restart(), "7");
}

}  // namespace
}  // namespace chepiao::sql
