#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "server/storage/store_list.h"
#include "server/storage/store_manifest.h"
#include "server/storage/store_problem.h"

// Comparison of a data folder or a backup with its manifest. Nothing here creates a store. Unless
// a function says otherwise, no store of the folder may be open.

namespace chepiao::app {

struct folder_inspection {
  // As stored, or else inferred from what the folder holds. The id of an inferred one is 0 unless
  // the databases carry one.
  store_manifest manifest;
  // If the manifest itself is lost, that is the only one.
  std::vector<store_problem> problems;
};

enum class inspection : std::uint8_t {
  identity,    // that each store is there and belongs to the folder
  every_page,  // also that no database is damaged, which reads all of them
};

// Throws storage_error for a folder that holds no primary data (folder_role.h).
folder_inspection inspect_stores(std::filesystem::path const& folder,
                                 inspection = inspection::identity);

// Returns the manifest. Throws incomplete_folder if there is a problem, and storage_error. A
// mounted folder has no manifest: it is checked against its database and refreshed (node_folder.h).
store_manifest require_stores(std::filesystem::path const& folder);

// Reads every page of a backup's databases. Throws incomplete_folder, which blames `origin`: the
// folder that the backup was copied from, or the backup itself.
void require_sound_copy(std::filesystem::path const& copy, std::filesystem::path const& origin);

// The listed stores that are absent or have no bytes. Safe while a server runs.
std::vector<store_problem> absent_stores(std::filesystem::path const& folder);

// What identifies an existing store in the manifest; empty if nothing does. Safe while a server
// runs.
std::string store_fingerprint(std::filesystem::path const& folder,
                              store_definition const&,
                              std::int32_t folder_id);

}  // namespace chepiao::app
