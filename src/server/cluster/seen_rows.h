#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "platform/cluster/fitness.h"
#include "platform/journal/journal.h"

// The guard against a database that has gone back in time, as after the promotion of a standby that
// was behind. Selling from it would sell seats twice.

namespace chepiao::app {

// Whether the journal has exactly this row. Throws sql::error.
bool has_row(journal::log&, journal::position const&);

// Makes later starts of the node require the row. A failure is logged.
void remember_seen_row(std::filesystem::path const& data_folder, journal::position const&);

// A row that the node has seen and the journal lacks: the remembered one, or the last of a snapshot
// or of store.db. Changes nothing.
std::optional<std::uint64_t> find_lost_row(std::filesystem::path const& data_folder, journal::log&);

// Throws std::runtime_error for such a row, and remembers it: another leader may write a row of
// that number later, and store.db has no hash to tell them apart.
void require_seen_rows(std::filesystem::path const& data_folder, journal::log&);

cluster::node_problem database_behind(std::uint64_t missing_seq);

}  // namespace chepiao::app
