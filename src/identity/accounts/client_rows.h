#pragma once

#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

namespace chepiao {

// A program that asks on its own behalf: a ticket machine, an agency's system. It is an account
// that nobody can sign in to; instead it has a secret.
struct api_client {
  account_id account{};
  std::string name = {};  // the account's, which grants name, too
  std::string title = {};
  digest256 secret{};  // hash of it
  instant created_at{};
};

// The table of these. One thread at a time; throws sql::error.
class client_rows {
 public:
  explicit client_rows(sql::connection&);

  std::vector<api_client> all();  // by name
  void put(api_client const&);    // the account stays as it is
  void erase(account_id);

 private:
  sql::statement all_;
  sql::statement put_;
  sql::statement erase_;
};

// Of version 3 of identity.db.
inline constexpr auto kClientTables = R"sql(
CREATE TABLE clients (
  account      INTEGER PRIMARY KEY,
  title        TEXT    NOT NULL,
  secret       BLOB    NOT NULL,
  created_at   INTEGER NOT NULL
) STRICT;
)sql";

}  // namespace chepiao
