#pragma once

#include <string>
#include <vector>

#include "server/settings/commands.h"

namespace chepiao::app {

struct database_findings {
  std::vector<std::string> failures;  // the node would run, but not be ready
  std::vector<std::string> warnings;
};

// Tests whether a node with these settings could join and lead, and changes nothing. Throws what
// would keep it from starting.
database_findings check_cluster_database(serve_arguments const&);

}  // namespace chepiao::app
