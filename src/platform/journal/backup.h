#pragma once

#include <cstdint>
#include <filesystem>

#include "platform/journal/archived_log.h"

// Copies of a journal and its archive. The source may be written meanwhile. Functions throw
// corrupt_journal, journal_in_use, storage_full and what the tables throw.

namespace chepiao::journal {

// Copies rows into an empty table, which checks their chain, and checks that of the copy again.
void copy_rows(log& from, table_log& to, row_range);

// Copies the segments and the newest intact base up to row `last`, sharing files with the archive
// `earlier` where that has them. A missing or damaged segment is left out, so check the result with
// missing_segments(). Returns the rows that the copy's table needs.
row_range copy_archive(archived_log& from,
                       std::filesystem::path const& to,
                       std::uint64_t last,
                       std::filesystem::path const& earlier = {});

// Both, into a folder that has no journal; `earlier` is a folder likewise. After a failure it still
// has none. Returns the copy's end.
position copy_journal(archived_log& from,
                      std::filesystem::path const& folder,
                      std::uint64_t last,
                      std::filesystem::path const& earlier = {});

// copy_journal() of all that a folder holds that nobody has open, after verify_copy().
position backup(std::filesystem::path const& from, std::filesystem::path const& folder);

// Checks the database file and the chain of its rows, in a folder that nobody has open.
position verify_copy(std::filesystem::path const& folder);

}  // namespace chepiao::journal
