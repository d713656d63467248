#include "server/storage/full_journal.h"

#include <system_error>

#include "platform/base/file_descriptor.h"
#include "platform/journal/backup.h"
#include "platform/journal/open_journal.h"
#include "platform/journal/sqlite_log.h"
#include "server/storage/archive_location.h"

namespace chepiao::app {
namespace {

void copy_all_rows(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto const source = journal::open_journal(from);
  auto table = journal::sqlite_log{to};
  journal::copy_rows(*source, table, {1, source->end().seq});
}

void unpack_journal(std::filesystem::path const& folder) {
  auto const scratch = folder / "journal.partial";
  create_directory(scratch);
  try {
    copy_all_rows(folder, scratch);
    journal::open_checked_journal(scratch);  // which also empties the WAL, or fails
    std::filesystem::rename(scratch / "journal.db", folder / "journal.db");
  } catch (...) {
    auto ignored = std::error_code{};
    remove_all(scratch, ignored);
    throw;
  }
  posix::sync_folder(folder / "journal.db");
  remove_all(scratch);
}

bool has_pruned_rows(std::filesystem::path const& folder) {
  return exists(folder / "journal.db") && journal::open_journal(folder)->before_table().seq > 0;
}

}  // namespace

void unpack_archived_rows(std::filesystem::path const& backup) {
  for (auto const& each : kJournalLocations) {
    if (has_pruned_rows(backup / each.folder)) {
      unpack_journal(backup / each.folder);
    }
  }
}

}  // namespace chepiao::app
