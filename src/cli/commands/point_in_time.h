#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "platform/journal/journal.h"

// The steps of `restore --until`, which ends the sales journal at an earlier row.

namespace chepiao::app {

// The row that `until` names in the backup: its number, or the last one at or before an RFC 3339
// time. Throws storage_error.
std::uint64_t find_restore_point(std::filesystem::path const& backup, std::string const& until);

journal::position restore_journal_until(std::filesystem::path const& backup,
                                        std::filesystem::path const& folder,
                                        std::uint64_t last);

// Once the other stores are copied: makes the manifest and the catalog agree with that journal.
void rewind_to_journal(std::filesystem::path const& folder);

}  // namespace chepiao::app
