#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

// The steps of `restore --until`, which ends the sales journal at an earlier row.

namespace chepiao::app {

// The row that `until` names in the backup: its number, or the last one at or before an RFC 3339
// time. Throws storage_error.
std::uint64_t find_restore_point(std::filesystem::path const& backup, std::string const& until);

// Once the other stores are copied: makes the manifest and the catalog agree with that journal.
void rewind_to_journal(std::filesystem::path const& folder);

}  // namespace chepiao::app
