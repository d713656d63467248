#pragma once

#include <cstdint>
#include <filesystem>
#include <stdexcept>

#include "platform/journal/journal.h"

// The guard against a database that has gone back in time, as after the promotion of a standby that
// was behind. Selling from it would sell seats twice.

namespace chepiao::app {

// Whether the journal has exactly this row. Throws sql::error.
bool has_row(journal::log&, journal::position const&);

// Makes later starts of the node require the row. A failure is logged.
void remember_seen_row(std::filesystem::path const& data_folder, journal::position const&);

// Throws database_behind() if the journal lacks the remembered row, or the last row of a snapshot
// or of store.db. Changes nothing.
void require_seen_rows(std::filesystem::path const& data_folder, journal::log&);

std::runtime_error database_behind(std::uint64_t missing_seq);

}  // namespace chepiao::app
