#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

struct factor_row {
  account_id account{};
  std::vector<std::byte> secret;  // sealed for {"factors.secret", account}
  std::int64_t used_step = 0;     // of the last code that was taken
};

// The tables of authenticators and of the codes for who lost theirs. One thread at a time; throws
// sql::error.
class factor_rows {
 public:
  explicit factor_rows(sql::connection&);

  std::set<account_id> all();
  std::optional<factor_row> find(account_id);
  void put(factor_row const&);  // in place of the one that is there
  void erase(account_id);       // with its codes

  void add_code(account_id, digest256 const&);
  // False when there is no such code, or no longer.
  bool take_code(account_id, digest256 const&);

 private:
  sql::statement all_;
  sql::statement find_;
  sql::statement put_;
  sql::statement erase_;
  sql::statement add_code_;
  sql::statement take_code_;
  sql::statement erase_codes_;
};

// Of version 3 of identity.db.
inline constexpr auto kFactorTables = R"sql(
CREATE TABLE factors (
  account     INTEGER PRIMARY KEY,
  secret      BLOB    NOT NULL,
  used_step   INTEGER NOT NULL
) STRICT;
CREATE TABLE factor_codes (
  account     INTEGER NOT NULL,
  code        BLOB    NOT NULL,
  PRIMARY KEY (account, code)
) STRICT, WITHOUT ROWID;
)sql";

}  // namespace chepiao
