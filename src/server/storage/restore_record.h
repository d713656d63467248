#pragma once

#include <filesystem>
#include <optional>
#include <string_view>

#include "platform/base/instant.h"

// The files that a restore leaves in a data folder. Both are stores, so backups and migrations
// carry them.

namespace chepiao::app {

inline constexpr auto kRestoreRecordFile = "restore.json";
inline constexpr auto kRestoreReportFile = "restore-report.txt";

inline constexpr auto kRehearsalNotice = std::string_view{
    "this data is a rehearsal of a restore: a server on it calls no payment provider, sends no "
    "refund, email, push, callback or event, and makes or deletes no scheduled backup"};

// The latest restore of a folder's data.
struct restore_record {
  instant restored_to{};  // the data ends here
  instant restored_at{};  // when the restore ran; never before restored_to
  bool is_rehearsal = false;
};

// Nothing if the data was never restored. Throws storage_error, std::system_error.
std::optional<restore_record> read_restore_record(std::filesystem::path const& folder);

// Both are atomic and durable. Throw std::system_error.
void write_restore_record(std::filesystem::path const& folder, restore_record const&);
void append_to_restore_report(std::filesystem::path const& folder, std::string_view text);

}  // namespace chepiao::app
