#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "identity/audit_log/checkpoint.h"
#include "identity/audit_log/logbook.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao::long_log_tests {
namespace {

// Entry N was written at second N.
class long_audit_log : public testing::Test {
 protected:
  // In one transaction, because the log flushes each entry.
  void write_entries(int count) {
    key.fill(std::byte{5});
    open();
    auto db = test::connect_to_store(folder.path() / "logbook.db");
    auto all = transaction{db};
    auto insert = db.prepare("INSERT INTO entries VALUES (?, ?, 0, '', 'sale', '', 0, '', ?)");
    for (auto n = 1; n <= count; ++n) {
      auto const entry = logbook_entry{.number = ends.size(),
                                       .at = instant{seconds{n}},
                                       .peer = {},
                                       .what = "sale",
                                       .asked = {},
                                       .outcome = {}};
      ends.push_back({.number = entry.number, .seal = seal_of(key, ends.back().seal, entry)});
      fill(insert, entry.number, entry.at, ends.back().seal).run();
    }
    all.commit();
    write_logbook_end(folder.path(), checkpoint_of(key, ends.back()));
  }

  logbook open() { return {folder.path(), key}; }
  void tamper(std::string const& sql) {
    test::connect_to_store(folder.path() / "logbook.db").execute(sql);
  }
  std::string flaw(audit_scope scope = audit_scope::all) {
    return flaw_of_logbook(folder.path(), key, {}, scope).value_or("none");
  }
  std::string flaw_with_checkpoint(std::size_t number) {
    auto const kept = std::vector{checkpoint_of(key, ends.at(number))};
    return flaw_of_logbook(folder.path(), key, kept, audit_scope::recent).value_or("none");
  }
  std::int64_t delete_before(int second, std::int64_t limit = 100) {
    return open().delete_expired({.cutoff = instant{seconds{second}}, .limit = limit}).deleted;
  }

  test::temporary_folder folder;
  digest256 key{};
  std::vector<book_end> ends{book_end{}};
};

TEST_F(long_audit_log, is_opened_by_its_recent_entries) {
  write_entries(1100);
  tamper("UPDATE entries SET who = 8 WHERE number = 100");
  open().write({.peer = {}, .what = "next", .asked = {}, .outcome = {}});
  EXPECT_EQ(flaw(audit_scope::recent), "none");
  EXPECT_EQ(flaw(), "entry 100 was changed");
  EXPECT_EQ(flaw_with_checkpoint(1100), "entry 100 was changed");

  tamper("DELETE FROM entries WHERE number = 1101");
  EXPECT_EQ(flaw(audit_scope::recent), "entries 1101 to 1101 were taken away");
  tamper("UPDATE entries SET who = 8 WHERE number = 102");
  EXPECT_EQ(flaw(audit_scope::recent), "entry 102 was changed");
  tamper("DELETE FROM entries WHERE number = 101");
  EXPECT_EQ(flaw(audit_scope::recent), "entry 101 is missing");
  EXPECT_THROW(open(), std::runtime_error);
}

TEST_F(long_audit_log, stays_verifiable_when_entries_expire) {
  write_entries(10);
  EXPECT_EQ(delete_before(7, 4), 4);
  EXPECT_EQ(delete_before(7, 4), 2);
  EXPECT_EQ(delete_before(7, 4), 0);
  EXPECT_EQ(flaw(), "none");
  auto const left = open().read(100, 100);
  ASSERT_EQ(left.size(), 5U);
  EXPECT_EQ(left.back().what, "expired-entries");
  EXPECT_EQ(flaw_with_checkpoint(6), "none");
  EXPECT_EQ(flaw_with_checkpoint(5),
            "the checkpoint of entry 5 cannot be checked: entries 1 to 6 have expired");

  EXPECT_EQ(delete_before(100), 3) << "the newest entry stays";
  open().write({.peer = {}, .what = "next", .asked = {}, .outcome = {}});
  EXPECT_EQ(open().read(100, 1).at(0).number, 11U);
  EXPECT_EQ(flaw(), "none");
}

TEST_F(long_audit_log, cannot_be_made_to_look_expired_without_the_key) {
  write_entries(10);
  EXPECT_EQ(delete_before(4), 3);
  tamper(
      "UPDATE entries SET (at, what, outcome) = (SELECT at, what, outcome FROM entries"
      " WHERE number = 3) WHERE number = 5; DELETE FROM entries WHERE number < 5");
  EXPECT_EQ(flaw(), "entry 1 is missing");
}

TEST_F(long_audit_log, keeps_a_changed_entry_although_it_has_expired) {
  write_entries(10);
  auto log = open();
  tamper("UPDATE entries SET who = 8 WHERE number = 3");
  EXPECT_THROW(log.delete_expired({.cutoff = instant{seconds{7}}}), std::runtime_error);
  EXPECT_EQ(log.read(100, 100).size(), 10U);
}

}  // namespace
}  // namespace chepiao::long_log_tests
