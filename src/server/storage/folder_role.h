#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

// The marker files of a data folder that does not hold an installation's primary data.

namespace chepiao::app {

inline constexpr auto kNodeMarker = "node.json";                      // a cluster node's caches
inline constexpr auto kRetiredMarker = "retired";                     // migrated to PostgreSQL
inline constexpr auto kUnfinishedMigration = "migration.unfinished";  // being filled from there
inline constexpr auto kSeenRowMarker = "seen-row";  // a node saw a row that the database lacks

// Nothing if the marker does not exist. Both throw std::system_error.
std::optional<std::string> read_marker(std::filesystem::path const& folder, char const* marker);
void write_marker(std::filesystem::path const& folder, char const* marker, std::string_view text);

// Throws storage_error for a node's folder and for an unfinished migration.
void require_embedded_data(std::filesystem::path const& folder);
// Throws storage_error for a retired folder.
void require_not_retired(std::filesystem::path const& folder);

}  // namespace chepiao::app
