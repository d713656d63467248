#pragma once

#include <span>
#include <string>
#include <string_view>

#include "platform/db/sql.h"

namespace chepiao::cluster {

// Whether the database's commits wait for standbys, and for how many.
struct replication_state {
  int required_standbys = 0;
  int synchronous_standbys = 0;

  bool is_required() const { return required_standbys > 0; }
  bool is_satisfied() const { return is_required() && synchronous_standbys >= required_standbys; }
};

// The state for a value of synchronous_standby_names and the application names of the standbys.
replication_state replication_of(std::string_view setting, std::span<std::string const> standbys);

// Needs no privileges. Throws sql::error.
replication_state read_replication(sql::connection&);

}  // namespace chepiao::cluster
