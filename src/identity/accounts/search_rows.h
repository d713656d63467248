#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

// Part of version 5 of identity.db. The keys are columns of the traveller's own row, so erasure
// removes them too. They are NULL until a row of an earlier release or of a sales peak is indexed.
inline constexpr auto kSearchColumns = R"sql(
ALTER TABLE travellers ADD COLUMN name_key INTEGER;
ALTER TABLE travellers ADD COLUMN number_key INTEGER;
CREATE INDEX travellers_by_name ON travellers (name_key, created_at);
CREATE INDEX travellers_by_number ON travellers (number_key, created_at);
DROP INDEX accounts_by_email;
CREATE INDEX accounts_by_email ON accounts (email_key, is_guest, created_at);
)sql";

struct traveller_hit {
  account_id account{};
  passenger_id passenger{};
};

// Queries by the keys of search_keys.h, newest rows first. One thread at a time; throws
// sql::error.
class search_rows {
 public:
  explicit search_rows(sql::connection&);

  std::vector<traveller_hit> by_name(std::int64_t key, std::size_t limit);
  std::vector<traveller_hit> by_number(std::int64_t key, std::size_t limit);
  std::vector<account_id> by_email(digest256 const& key, std::size_t limit);  // guests last
  std::vector<account_id> by_phone(std::int64_t key, std::size_t limit);

  std::vector<traveller_hit> unindexed(std::size_t limit);
  void set_keys(passenger_id, std::int64_t name_key, std::int64_t number_key);

 private:
  sql::statement by_name_;
  sql::statement by_number_;
  sql::statement by_email_;
  sql::statement by_phone_;
  sql::statement unindexed_;
  sql::statement set_keys_;
};

}  // namespace chepiao
