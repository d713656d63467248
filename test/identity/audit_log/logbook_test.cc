#include "identity/audit_log/logbook.h"

#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "identity/audit_log/checkpoint.h"
#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao {
namespace {

constexpr auto kAll = ~std::uint64_t{0} >> 1U;

class logbook_of_staff : public testing::Test {
 protected:
  logbook_of_staff() {
    key.fill(std::byte{5});
    auto book = logbook{folder.path(), key};
    for (auto const* what : {"first", "second", "third", "fourth"}) {
      book.write({.at = instant{seconds{100}},
                  .who = account_id{7},
                  .peer = "127.0.0.1",
                  .what = what,
                  .asked = "{}",
                  .status = 200,
                  .outcome = "done"});
    }
  }
  void tamper(std::string const& sql) {
    test::connect_to_store(folder.path() / "logbook.db").execute(sql);
  }
  std::string flaw() { return flaw_of_logbook(folder.path(), key).value_or("none"); }

  test::temporary_folder folder;
  digest256 key{};
};

TEST_F(logbook_of_staff, tells_the_newest_first_and_goes_on_after_a_restart) {
  EXPECT_EQ(flaw(), "none");
  auto book = logbook{folder.path(), key};
  book.write({.at = {}, .who = {}, .peer = {}, .what = "fifth", .asked = {}, .outcome = {}});
  auto const page = book.read(kAll, 2);
  ASSERT_EQ(page.size(), 2U);
  EXPECT_EQ(page[0].what, "fifth");
  EXPECT_EQ(page[1].what, "fourth");
  EXPECT_EQ(page[1].number, 4U);
  EXPECT_EQ(book.read(page[1].number, 10).size(), 3U);
}

TEST_F(logbook_of_staff, shows_what_was_changed) {
  tamper("UPDATE entries SET who = 8 WHERE number = 2");
  EXPECT_EQ(flaw(), "entry 2 was changed");
  EXPECT_THROW((logbook{folder.path(), key}), std::runtime_error);
}

TEST_F(logbook_of_staff, shows_what_was_taken_out) {
  tamper("DELETE FROM entries WHERE number = 3");
  EXPECT_EQ(flaw(), "entry 3 is missing");
}

TEST_F(logbook_of_staff, shows_what_was_renumbered) {
  tamper("DELETE FROM entries WHERE number = 3; UPDATE entries SET number = 3 WHERE number = 4");
  EXPECT_EQ(flaw(), "entry 3 was changed");
}

TEST_F(logbook_of_staff, checks_its_end_on_every_back_end) {
  auto const end = read_logbook_end(folder.path());
  EXPECT_EQ(end, logbook(folder.path(), key).checkpoint() + '\n');
  write_logbook_end(folder.path(), "");
  EXPECT_EQ(flaw(), "the end was taken away");
  write_logbook_end(folder.path(), end);
  tamper("DELETE FROM entries WHERE number > 2");
  EXPECT_EQ(flaw(), "entries 3 to 4 were taken away");
}

TEST_F(logbook_of_staff, keeps_its_end_when_an_entry_is_refused) {
  auto book = logbook{folder.path(), key};
  tamper("CREATE UNIQUE INDEX once ON entries (what)");
  EXPECT_THROW(book.write({.peer = {}, .what = "first", .asked = {}, .outcome = {}}), sql::error);
  EXPECT_EQ(flaw(), "none");
}

TEST_F(logbook_of_staff, shows_what_was_cut_off) {
  tamper("DELETE FROM entries WHERE number > 2");
  EXPECT_EQ(flaw(), "entries 3 to 4 were taken away");
  std::filesystem::remove(folder.path() / "logbook.end");
  EXPECT_EQ(flaw(), "the end was taken away");
}

// The seals stand in the database: whoever cuts it off can read an older one there.
TEST_F(logbook_of_staff, cannot_be_given_an_end_without_the_key) {
  tamper("DELETE FROM entries WHERE number > 2");
  auto forged = checkpoint_of(digest256{}, {.number = 2, .seal = {}});
  std::ofstream{folder.path() / "logbook.end"} << forged;
  EXPECT_EQ(flaw(), "the checkpoint belongs to another audit log");
}

TEST_F(logbook_of_staff, cannot_be_put_back_when_somebody_kept_a_checkpoint) {
  namespace fs = std::filesystem;
  for (auto const* part : {"logbook.db", "logbook.end"}) {
    fs::copy_file(folder.path() / part, folder.path() / (std::string{part} + ".old"));
  }
  auto kept = std::vector<std::string>{};
  {
    auto book = logbook{folder.path(), key};
    kept = {book.checkpoint()};
    book.write({.at = {}, .who = {}, .peer = {}, .what = "fifth", .asked = {}, .outcome = {}});
    EXPECT_EQ(flaw_of_logbook(folder.path(), key, kept), std::nullopt) << "it may have grown";
    kept.push_back(book.checkpoint() + "\n");
  }
  for (auto const* part : {"logbook.db", "logbook.end"}) {
    fs::rename(folder.path() / (std::string{part} + ".old"), folder.path() / part);
  }
  EXPECT_EQ(flaw(), "none") << "by itself it looks whole";
  EXPECT_EQ(flaw_of_logbook(folder.path(), key, kept), "entries 5 to 5 were taken away");
}

// By somebody who has the key.
TEST_F(logbook_of_staff, cannot_be_made_anew_when_somebody_kept_a_checkpoint) {
  auto const kept = std::vector{logbook{folder.path(), key}.checkpoint()};
  for (auto const* part : {"logbook.db", "logbook.db-wal", "logbook.end"}) {
    std::filesystem::remove(folder.path() / part);
  }
  EXPECT_EQ(flaw_of_logbook(folder.path(), key, kept), "all entries were taken away");
  auto book = logbook{folder.path(), key};
  for (auto i = 0; i < 5; ++i) {
    book.write({.at = {}, .who = {}, .peer = {}, .what = "nothing", .asked = {}, .outcome = {}});
  }
  EXPECT_EQ(flaw(), "none");
  EXPECT_EQ(flaw_of_logbook(folder.path(), key, kept), "entries 1 to 4 were rewritten");
}

TEST(checkpoint, can_be_read_with_the_public_key_alone) {
  auto key = digest256{};
  key.fill(std::byte{9});
  auto const end = book_end{.number = 17, .seal = key};
  auto const line = checkpoint_of(key, end);
  auto const seen = read_checkpoint(checkpoint_key(key), " " + line + "\r\n").value();
  EXPECT_EQ(seen.number, 17U);
  EXPECT_EQ(seen.seal, end.seal);
  for (auto i = std::size_t{0}; i < line.size(); ++i) {
    auto changed = line;
    changed[i] = changed[i] == '1' ? '2' : '1';
    EXPECT_FALSE(read_checkpoint(checkpoint_key(key), changed)) << i;
    EXPECT_FALSE(read_checkpoint(checkpoint_key(key), line.substr(0, i))) << i;
  }
}

TEST_F(logbook_of_staff, shows_that_it_is_gone) {
  std::filesystem::remove(folder.path() / "logbook.db");
  std::filesystem::remove(folder.path() / "logbook.db-wal");
  EXPECT_EQ(flaw(), "all entries were taken away");
}

TEST_F(logbook_of_staff, cannot_be_sealed_anew_without_the_key) {
  auto other = digest256{};
  EXPECT_EQ(flaw_of_logbook(folder.path(), other), "entry 1 was changed");
}

TEST_F(logbook_of_staff, goes_on_after_a_write_that_failed) {
  auto book = logbook{folder.path(), key};
  auto const entry = logbook_entry{.peer = {}, .what = "fifth", .asked = {}, .outcome = {}};
  tamper("CREATE TRIGGER full BEFORE INSERT ON entries BEGIN SELECT RAISE(ABORT, 'full'); END");
  EXPECT_THROW(book.write(entry), sql::error);
  tamper("DROP TRIGGER full");
  book.write(entry);
  EXPECT_EQ(book.read(kAll, 1)[0].number, 5U);
}

// The end could not be written, or the machine stopped before.
TEST_F(logbook_of_staff, may_have_more_entries_than_its_end_knows) {
  auto const old = folder.path() / "old";
  std::filesystem::copy_file(folder.path() / "logbook.end", old);
  {
    auto book = logbook{folder.path(), key};
    for (auto const* what : {"fifth", "sixth", "seventh"}) {
      book.write({.at = {}, .who = {}, .peer = {}, .what = what, .asked = {}, .outcome = {}});
    }
  }
  std::filesystem::rename(old, folder.path() / "logbook.end");
  EXPECT_EQ(flaw(), "none");
  EXPECT_EQ((logbook{folder.path(), key}.read(kAll, 1)[0].what), "seventh");
}

}  // namespace
}  // namespace chepiao
