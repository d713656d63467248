#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/db/postgres.h"

// The data folder of a cluster node. It holds only caches, a link to the key file, and node.json,
// which names the installation that the caches belong to.

namespace chepiao::app {

// The first step of `serve --database`, with the folder locked and not mounted. Starts a new
// installation in an empty database (fences included), checks the key, and drops the caches from
// before a restore. Several nodes may call it at once. Throws
// storage_error, postgres::connection_lost (worth another try), sql::error, std::system_error.
void prepare_node_folder(std::filesystem::path const& folder,
                         postgres::database const&,
                         std::filesystem::path const& key_file);

// Before a node leads, with the folder mounted: checks that the database is still the active
// installation of the folder, and pulls the files. Throws as prepare_node_folder.
void refresh_node_folder(std::filesystem::path const& folder);

bool is_node_folder(std::filesystem::path const&);
std::string cached_installation(std::filesystem::path const& folder);  // its id; empty if none
bool has_caches_of(std::filesystem::path const& folder, std::string const& installation_id);

// Public identifiers of the keys that the folder's key file holds now, newest first, as
// "NUMBER:16 hex digits". Throws std::runtime_error.
std::vector<std::string> key_fingerprints(std::filesystem::path const& folder);

}  // namespace chepiao::app
