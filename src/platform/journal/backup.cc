#include "platform/journal/backup.h"

#include <algorithm>
#include <stdexcept>
#include <system_error>

#include "platform/base/file_descriptor.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "platform/journal/sqlite_log.h"

namespace chepiao::journal {

void copy_rows(log& from, table_log& to, row_range range) {
  constexpr auto kCopyBatchBytes = std::size_t{1} << 20U;  // the source's writer waits for each
  for (auto next = range.first; next <= range.last; next = to.end().seq + 1) {
    auto rows = from.some_after(next - 1, kCopyBatchBytes);
    std::erase_if(rows, [&](row const& each) { return each.seq > range.last; });
    if (rows.empty() || rows.front().seq != next) {
      throw corrupt_journal{next, "rows are missing"};
    }
    auto const is_first = next == range.first;
    if (is_first) {
      to.adopt_first(rows.front());
    }
    to.adopt(std::span{rows}.subspan(is_first ? 1 : 0));
    to.keep_house(lull::short_gap);
  }
  if (range.first <= range.last) {
    to.read_after(range.first, [](row const&) {});
  }
}

row_range copy_archive(archived_log& from,
                       std::filesystem::path const& to,
                       std::uint64_t last,
                       std::filesystem::path const& earlier) {
  // Before the listing, so that each row is in the table or in a listed segment.
  auto first = from.before_table().seq + 1;
  auto const how = archive_copy{.from = from.archive(), .to = to, .earlier = earlier};
  auto const source = segment_folder{how.from};
  auto target = segment_folder{to};
  for (auto const& each : source.all()) {
    auto const own = each.last >= first && each.last <= last ? from.find(each.last) : std::nullopt;
    if ((each.last < first && each.last <= last) || (own && each.ends_with(own->hash))) {
      target.copy(how, each);
    } else if (each.first <= last && last < first) {  // the copy ends within it
      first = std::min(first, each.first);
      break;
    }
  }
  if (!target.all().empty()) {
    posix::sync_folder(to / target.all().front().name);
  }
  for (auto const& each : base_folder{how.from}.bases_of(from, last)) {
    if (base_folder{to}.copy(how, each)) {
      break;
    }
  }
  auto const gaps = target.gaps_in({first, last});
  return {gaps.empty() ? std::max(last, std::uint64_t{1}) : gaps.front().first, last};
}

position copy_journal(archived_log& from,
                      std::filesystem::path const& folder,
                      std::uint64_t last,
                      std::filesystem::path const& earlier) {
  if (exists(folder / "journal.db")) {
    throw std::runtime_error{folder.string() + " holds a journal already"};
  }
  create_directories(folder);
  try {
    auto const rows = copy_archive(from, folder / kArchiveFolder, last,
                                   earlier.empty() ? earlier : earlier / kArchiveFolder);
    auto table = sqlite_log{folder};
    copy_rows(from, table, rows);
    return table.end();
  } catch (...) {
    for (auto const* const name :
         {"journal.db", "journal.db-wal", "journal.db-journal", "journal.mark", kArchiveFolder}) {
      auto ignored = std::error_code{};  // the first failure is the one to report
      remove_all(folder / name, ignored);
    }
    throw;
  }
}

position backup(std::filesystem::path const& from, std::filesystem::path const& folder) {
  auto const last = verify_copy(from).seq;
  return copy_journal(*open_journal(from), folder, last);
}

position verify_copy(std::filesystem::path const& folder) {
  auto const journal = open_checked_journal(folder);
  if (journal->end().seq > 0) {
    auto const pruned = journal->before_table().seq;
    journal->read_after(pruned == 0 ? 0 : pruned + 1, [](row const&) {});
  }
  return journal->end();
}

}  // namespace chepiao::journal
