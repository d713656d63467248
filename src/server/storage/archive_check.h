#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/journal/archived_log.h"

// Checks of a journal's archive, for the archive job, `backup`, `restore` and `verify`.

namespace chepiao::app {

// The names of a base's files that are not those of read models.
inline constexpr auto kBaseAuditFile = "audit";
inline constexpr auto kBaseSnapshotPrefix = "snapshots/";

// Throws storage_error if a cluster's journal was pruned, and this process sees no archive.
void require_archive(journal::archived_log&);
// Throws storage_error unless the archive in this folder may take the journal's rows.
void require_own_archive(journal::archived_log&, std::filesystem::path const& archive);
[[noreturn]] void refuse_foreign_segment(std::filesystem::path const&);

inline constexpr auto kIncompleteBackup =
    "It is missing or damaged in the source. The backup has everything else, and is kept";

// Throw storage_error, which names the segments that are missing. `outcome` is added to it.
void require_segments(journal::archived_log&, std::string_view outcome = {});
void require_segments(std::filesystem::path const& stopped_folder, std::string_view outcome);

// Names what is missing, and if `reads_all`, what is damaged.
std::vector<std::string> archive_problems(journal::archived_log&, bool reads_all);

// Where an audit continues.
struct audit_start {
  std::uint64_t base_seq = 0;  // 0: at the first row
  std::vector<std::byte> state;
};

// That of the newest base whose state can be read.
audit_start newest_audit_state(journal::archived_log&);

// Calls `audit(start.state)`, and again from the first row if that state is another release's.
template <typename Audit>
auto audit_from(audit_start& start, Audit const& audit) {
  try {
    return audit(start.state);
  } catch (corrupt_bytes const&) {
    start = {};
    return audit(start.state);
  }
}

}  // namespace chepiao::app
