#pragma once

#include <filesystem>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

// Copies of stores for backup and restore. They are durable, and readable by their owner only.

namespace chepiao::app {

// Opens an existing SQLite file, which may be open, for a copy or a check.
sql::connection open_to_read_all(std::filesystem::path const&);

// Copies the databases of one phase, as far as they exist. Safe while a server runs.
void copy_databases(std::filesystem::path const& from,
                    std::filesystem::path const& to,
                    backup_phase);

// Copies the manifest, the catalogue, the Web Push key and the optional files, as far as they
// exist. Safe while a server runs.
void copy_plain_files(std::filesystem::path const& from, std::filesystem::path const& to);

// Copies the terminals' screenshots, which only a cluster's backup holds.
void copy_screenshots(std::filesystem::path const& from, std::filesystem::path const& to);

// Copies every store but the sales journal and the read model, from a folder that is not in use.
void copy_closed_stores(std::filesystem::path const& from, std::filesystem::path const& to);

}  // namespace chepiao::app
