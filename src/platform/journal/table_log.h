#pragma once

#include <cstdint>
#include <span>

#include "platform/journal/journal.h"

namespace chepiao::journal {

// A log in a database table. Its first rows may have moved to the archive (archived_log.h).
class table_log : public log {
 public:
  // Adds rows as another log holds them, all or none, and durable when it returns. Throws
  // corrupt_journal when they do not follow the last one, append_failed and sql::error; then this
  // log is of no more use.
  virtual void adopt(std::span<row const>) = 0;
  // Likewise for the first row of an empty table, which may be any row of the journal.
  virtual void adopt_first(row const&) = 0;

  // Deletes the rows from `first` to `last`, which must be before the end. Throws sql::error.
  virtual void drop(std::uint64_t first, std::uint64_t last) = 0;
};

}  // namespace chepiao::journal
