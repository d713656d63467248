#pragma once

#include <optional>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

// The table of linked accounts (linked_accounts.h). One thread at a time; throws sql::error.
class link_rows {
 public:
  explicit link_rows(sql::connection&);

  std::optional<account_id> find(digest256 const& who);
  void insert(digest256 const& who, account_id);

 private:
  sql::statement find_;
  sql::statement insert_;
};

// Of version 3 of identity.db.
inline constexpr auto kLinkTables = R"sql(
CREATE TABLE linked_accounts (
  who          BLOB    NOT NULL PRIMARY KEY,
  account      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
)sql";

}  // namespace chepiao
