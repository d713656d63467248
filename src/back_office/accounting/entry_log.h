#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "back_office/accounting/entry.h"
#include "platform/db/packed_fields.h"
#include "platform/db/sql.h"

// The entries that the sales journal leads to, in sums.db. Throws sql::error, corrupt_bytes.

namespace chepiao::accounting {

inline constexpr auto kEntryLogSchema = R"sql(
CREATE TABLE book_entries (
  block    INTEGER PRIMARY KEY,
  day      INTEGER NOT NULL,
  entries  BLOB    NOT NULL
) STRICT;
CREATE INDEX book_entries_by_day ON book_entries (day);
-- The time zone of their days, from the first entry on.
CREATE TABLE book_zone (zone TEXT NOT NULL) STRICT;
)sql";

// Appends entries in blocks, so that a sale costs no row of its own.
class entry_log {
 public:
  explicit entry_log(sql::connection& db);

  void add(accounting_entry const&);
  void flush();

 private:
  sql::statement insert_;
  std::vector<std::byte> buffer_;
  std::vector<std::byte> block_;
  service_day day_{};
};

struct entry_block {
  std::int64_t number = 0;
  std::vector<accounting_entry> entries{};  // none after the day's last block
};

// The day's next block after that number.
entry_block read_entry_block(sql::connection&, service_day, std::int64_t after);

// Empty until there is an entry.
std::string zone_of_entries(sql::connection&);

// The first day with an entry.
std::optional<service_day> first_entry_day(sql::connection&);

}  // namespace chepiao::accounting
