#include "server/storage/full_journal.h"

#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "platform/journal/archiving.h"
#include "platform/journal/backup.h"
#include "platform/journal/open_journal.h"
#include "platform/text/byte_view.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app::full_journal_tests {
namespace {

// Three rows, of which the first two are only in the archive.
void write_pruned_journal(std::filesystem::path const& folder) {
  create_directories(folder);
  auto const log = journal::open_journal(folder);
  log->begin_epoch({}, "start");
  log->append({}, 1, bytes_of("old"));
  journal::archive_rows(*log, [] {});
  log->append({}, 1, bytes_of("new"));
  journal::prune_rows(*log, 2, [] {});
}

std::string first_row_and_payloads(std::filesystem::path const& folder) {
  return sql::connection{folder / "journal.db"}.query_text(
      "SELECT min(seq) || ' ' || group_concat(payload) FROM journal");
}

TEST(full_journal, gives_a_sql_reader_all_rows_of_both_journals) {
  auto const folder = test::temporary_folder{};
  auto const both = {folder.path(), folder.path() / "agency"};
  for (auto const& each : both) {
    write_pruned_journal(each);
    EXPECT_EQ(first_row_and_payloads(each), "3 new");
  }
  unpack_archived_rows(folder.path());
  for (auto const& each : both) {
    EXPECT_EQ(first_row_and_payloads(each), "1 start,old,new");
    EXPECT_EQ(journal::verify_copy(each).seq, 3U);
  }
}

TEST(full_journal, fails_without_a_segment_and_changes_nothing) {
  auto const folder = test::temporary_folder{};
  write_pruned_journal(folder.path());
  remove_all(folder.path() / "archive");
  EXPECT_THROW(unpack_archived_rows(folder.path()), journal::corrupt_journal);
  EXPECT_EQ(first_row_and_payloads(folder.path()), "3 new");
  EXPECT_FALSE(exists(folder.path() / "journal.partial"));
}

}  // namespace
}  // namespace chepiao::app::full_journal_tests
