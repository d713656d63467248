#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sqlite.h"

namespace chepiao {

inline constexpr auto kPhoneTable = std::string_view{R"sql(
CREATE TABLE phones (
  account     INTEGER PRIMARY KEY,
  number      BLOB    NOT NULL,
  hash        INTEGER NOT NULL
) STRICT;
CREATE INDEX phones_by_hash ON phones (hash);
)sql"};

struct stored_phone {
  std::vector<std::byte> number;  // sealed for {"phones.number", account}
  std::int64_t hash = 0;          // keyed
};

struct account_facts {
  std::string username;
  std::vector<std::byte> email;  // sealed for {"accounts.email", account}
  instant created_at{};
};

// What is kept of one person, over several tables. One thread at a time; throws sqlite::error.
class person_rows {
 public:
  explicit person_rows(sqlite::connection&);

  std::optional<account_facts> facts_of(account_id);
  std::vector<passenger_id> travellers_of(account_id);

  std::optional<std::vector<std::byte>> phone_of(account_id);
  void set_phone(account_id, stored_phone const&);
  void erase_phone(account_id);

  // The account, its phone and its travellers. Invoices stay: the law wants them.
  void erase(account_id);

 private:
  sqlite::statement facts_;
  sqlite::statement travellers_;
  sqlite::statement phone_;
  sqlite::statement set_phone_;
  sqlite::statement erase_phone_;
  sqlite::statement erase_travellers_;
  sqlite::statement erase_factor_;
  sqlite::statement erase_codes_;
  sqlite::statement erase_proofs_;
  sqlite::statement erase_link_;
  sqlite::statement erase_notifications_;
  sqlite::statement erase_account_;
};

}  // namespace chepiao
