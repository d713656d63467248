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
  identity,       // that each store is there and belongs to the folder
  primary_pages,  // also that no database is damaged, which reads all but the read models
  every_page,     // these too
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

// A journal's fingerprint. Rows never change, so any one of them identifies a journal for good.
std::string row_anchor(std::uint64_t seq, digest256 const& hash);

// What identifies an existing store in the manifest; empty if nothing does. Safe while a server
// runs.
std::string store_fingerprint(std::filesystem::path const& folder,
                              store_definition const&,
                              std::int32_t folder_id);

}  // namespace chepiao::app
