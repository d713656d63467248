#pragma once

#include <string>
#include <vector>

#include "server/settings/cluster_settings.h"

namespace chepiao::app {

// Tests whether a node with these settings could join and lead, and changes nothing. Returns the
// warnings. Throws storage_error and sql::error if it could not.
std::vector<std::string> check_cluster_database(cluster_settings const&);

}  // namespace chepiao::app
