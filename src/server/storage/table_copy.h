#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/db/sql.h"

// Copying of one store's rows between its SQLite file and its PostgreSQL schema, unchanged. Both
// sides must have the same tables and columns. Functions throw sql::error and storage_error.

namespace chepiao::app {

// A store on both back ends.
struct store_pair {
  sql::connection& file;
  sql::connection& database;  // any search path
  std::string schema;
  std::vector<std::string> database_only = {};  // tables that the caller handles
  // The database is of an earlier release, and lacks only tables and columns that may stay empty.
  bool is_database_older = false;
};

struct copied_tables {
  std::uint64_t tables = 0;
  std::uint64_t rows = 0;
};

// Both replace the target's rows, carry over the counters of generated keys, read the target back
// and compare each table's digest with the source's.
copied_tables copy_tables_to_database(store_pair const&);
// The database connection must be inside a snapshot.
copied_tables copy_tables_to_file(store_pair const&);

}  // namespace chepiao::app
