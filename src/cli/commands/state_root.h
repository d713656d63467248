#pragma once

#include <filesystem>
#include <string>

#include "server/storage/database_copy.h"

namespace chepiao::app {

// Checks a data folder against the database that holds the same data: folds the sales journal of
// each, and audits the agency journal. Returns the common state root in hex; empty if nothing was
// ever sold. Throws storage_error.
std::string compare_state_roots(std::filesystem::path const& folder, cluster_data const&);

}  // namespace chepiao::app
