#pragma once

#include <string>
#include <vector>

#include "platform/db/postgres.h"

namespace chepiao::cluster {

// A `table_locked` message for each session of another program whose table locks keep the
// cluster from writing. The query itself waits for no lock. Throws sql::error.
std::vector<std::string> describe_table_locks(sql::connection&, postgres::database const&);

}  // namespace chepiao::cluster
