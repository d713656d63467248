#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "platform/db/postgres.h"

// The removal of deleted values from PostgreSQL's table and index files. A plain VACUUM only marks
// their space as free, so tables are rewritten with VACUUM FULL.

namespace chepiao::postgres {

// A rewrite blocks all use of its table, so it must end well before other connections time out.
struct rewrite_limits {
  milliseconds lock_wait{1000};
  milliseconds duration{4000};  // of one table, with its wait for the lock
  std::int64_t table_bytes = std::int64_t{256} << 20U;
  // For older transactions, which may still see the deleted rows. Nothing is locked meanwhile.
  milliseconds snapshot_wait{30'000};
  std::stop_token stop{};  // ends that wait
};

struct rewrite_report {
  std::size_t rewritten = 0;
  std::vector<std::string>
      left_out;  // as SCHEMA.TABLE: too large, too slow, or in use; all, after `snapshot_wait`
};

// Rewrites the tables of the named stores. It changes no row, and so needs no fence. Throws
// sql::error.
rewrite_report rewrite_tables(database const&,
                              std::span<std::string_view const> stores,
                              rewrite_limits const& = {});

}  // namespace chepiao::postgres
