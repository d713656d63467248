#pragma once

#include <cstdint>
#include <string>
#include <string_view>

// The table that takes new travellers during a sales peak (docs/internals/adr/0023).

namespace chepiao {

// Version 8 of identity.db. Rows are appended, and `run` is the same for kPendingRunRows in a row.
// It leads both indexes, so a commit changes only their last few pages, however large they are.
// The values are sealed as for `travellers`. A passenger may also be there, or in several runs.
inline constexpr auto kPendingTravellersTable = R"sql(
CREATE TABLE pending_travellers (
  row_no      INTEGER PRIMARY KEY,
  run         INTEGER NOT NULL,
  passenger   INTEGER NOT NULL,
  account     INTEGER NOT NULL,
  document    INTEGER NOT NULL,
  type        INTEGER NOT NULL,
  name        BLOB    NOT NULL,
  number      BLOB    NOT NULL,
  created_at  INTEGER NOT NULL
) STRICT;
CREATE UNIQUE INDEX pending_travellers_by_passenger ON pending_travellers (run, passenger);
CREATE INDEX pending_travellers_by_account ON pending_travellers (run, account);
)sql";

inline constexpr auto kPendingRunRows = std::int64_t{4096};
// A look-up probes every run, so this bounds its cost.
inline constexpr auto kPendingRowsMax = kPendingRunRows * 8192;

// The end of a statement, after FROM: the pending rows whose `column` is parameter 1. The column
// is "passenger" or "account".
inline std::string pending_travellers_with(std::string_view column) {
  auto const name = std::string{column};
  return "pending_travellers INDEXED BY pending_travellers_by_" + name + " WHERE " + name +
         " = ?1 AND run IN (WITH RECURSIVE runs (n) AS ("
         "SELECT min(run) FROM pending_travellers UNION ALL"
         " SELECT n + 1 FROM runs WHERE n < (SELECT max(run) FROM pending_travellers))"
         " SELECT n FROM runs)";
}

}  // namespace chepiao
