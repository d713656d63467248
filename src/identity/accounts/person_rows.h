#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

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

// What is kept of one person, over several tables. One thread at a time; throws sql::error.
class person_rows {
 public:
  explicit person_rows(sql::connection&);

  std::optional<account_facts> facts_of(account_id);
  std::vector<passenger_id> travellers_of(account_id);

  std::optional<std::vector<std::byte>> phone_of(account_id);
  void set_phone(account_id, stored_phone const&);
  void erase_phone(account_id);

  // The account, its phone and its travellers. Invoices stay: the law wants them.
  void erase(account_id);

 private:
  sql::statement facts_;
  sql::statement travellers_;
  sql::statement phone_;
  sql::statement set_phone_;
  sql::statement erase_phone_;
  sql::statement erase_travellers_;
  sql::statement erase_factor_;
  sql::statement erase_codes_;
  sql::statement erase_proofs_;
  sql::statement erase_link_;
  sql::statement erase_notifications_;
  sql::statement erase_account_;
};

}  // namespace chepiao
