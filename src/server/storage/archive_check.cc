#include "server/storage/archive_check.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include "platform/base/bytes.h"
#include "platform/journal/archiving.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "server/storage/archive_location.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

void require_archive(journal::archived_log& log) {
  auto const pruned = log.before_table().seq;
  if (pruned > 0 && journal::segment_folder{log.archive()}.all().empty()) {
    throw storage_error{
        "archive_needed",
        fmt::format("rows are missing: the database's journal begins at row {}. Give --archive "
                    "the folder that holds the cluster's archive",
                    pruned + 1),
        "较早的日志在归档目录中，请指定集群的归档目录"};
  }
}

void refuse_foreign_segment(std::filesystem::path const& file) {
  throw storage_error{
      "archive_foreign",
      fmt::format("{} and any later segments are not of this journal. If the journal was taken "
                  "back to an earlier row, move them away; otherwise give --archive a new folder",
                  file.string()),
      "归档中有不属于此日志的分段；若日志曾回退，请移走这些分段，否则请指定新的归档目录"};
}

void require_own_archive(journal::archived_log& log, std::filesystem::path const& archive) {
  if (auto const foreign = journal::first_foreign_segment(log, journal::segment_folder{archive})) {
    refuse_foreign_segment(archive / foreign->name);
  }
}

void require_segments(journal::archived_log& log, std::string_view outcome) {
  if (auto const missing = journal::missing_segments(log); !missing.empty()) {
    throw storage_error{"archive_incomplete",
                        fmt::format("{}. {}", fmt::join(missing, "; "),
                                    outcome.empty() ? "Copy it from a backup" : outcome),
                        "归档分段缺失或已损坏，请从其他备份中复制该文件"};
  }
}

void require_segments(std::filesystem::path const& stopped_folder, std::string_view outcome) {
  for (auto const& each : kJournalLocations) {
    if (exists(stopped_folder / each.store)) {
      require_segments(*journal::open_journal(stopped_folder / each.folder), outcome);
    }
  }
}

std::vector<std::string> archive_problems(journal::archived_log& log, bool reads_all) {
  auto problems = journal::missing_segments(log);
  if (reads_all) {
    std::ranges::move(journal::damaged_segments(log), std::back_inserter(problems));
  }
  auto const folder = journal::base_folder{log.archive()};
  for (auto const& base : folder.bases_of(log, log.end().seq, &problems)) {
    try {
      folder.require_chunks(base);
      for (auto const& file : base.files) {
        if (reads_all || file.name == kBaseAuditFile) {
          folder.read(file, [](auto /*chunk*/) {});
        }
      }
    } catch (corrupt_bytes const& e) {
      problems.push_back(folder.describe(base, e));
    }
  }
  return problems;
}

audit_start newest_audit_state(journal::archived_log& log) {
  auto const folder = journal::base_folder{log.archive()};
  for (auto const& base : folder.bases_of(log, log.end().seq)) {
    try {
      if (auto const* const file = base.file(kBaseAuditFile)) {
        auto state = byte_writer{};
        state.reserve(file->bytes);
        folder.read(*file, [&](auto chunk) { state.put_bytes(chunk); });
        return {.base_seq = base.seq, .state = state.take()};
      }
    } catch (corrupt_bytes const& e) {
      spdlog::warn("{}", folder.describe(base, e));
    }
  }
  return {};
}

}  // namespace chepiao::app
