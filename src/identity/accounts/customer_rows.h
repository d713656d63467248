#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/customer.h"
#include "platform/db/sql.h"

namespace chepiao {

// Part of version 5 of identity.db.
inline constexpr auto kCustomerColumns = R"sql(
ALTER TABLE accounts ADD COLUMN is_guest INTEGER NOT NULL DEFAULT 0;
ALTER TABLE accounts ADD COLUMN disabled_at INTEGER;
CREATE INDEX accounts_by_kind ON accounts (is_guest, created_at);
CREATE INDEX accounts_by_kind_and_name ON accounts (is_guest, username);
CREATE INDEX accounts_disabled ON accounts (created_at) WHERE disabled_at IS NOT NULL;
)sql";

enum class customer_order : std::uint8_t { created_at, username };

// One page of the list of accounts. API clients are not in it.
struct customer_query {
  // The last row of the previous page.
  struct position {
    account_id id{};
    instant created_at{};
    std::string username;
  };
  std::optional<account_kind> kind;
  std::optional<bool> is_disabled;
  std::optional<instant> created_from;
  std::optional<instant> created_before;
  customer_order order = customer_order::created_at;
  bool is_descending = true;
  std::optional<position> after;
  std::size_t limit = 50;
};

struct customer_row {
  customer plain;                         // without name, email, phone and is_staff
  std::vector<std::byte> email;           // encrypted
  std::vector<std::byte> phone;           // encrypted; empty when there is none
  std::optional<passenger_id> traveller;  // the first
};

// The columns of accounts that staff work with. One thread at a time; throws sql::error.
class customer_rows {
 public:
  explicit customer_rows(sql::connection&);

  std::optional<customer_row> find(account_id);
  std::vector<customer_row> list(customer_query const&);

  bool is_disabled(account_id);
  bool is_guest(account_id);
  void mark_guest(account_id);
  void set_disabled_at(account_id, std::optional<instant>);
  std::vector<account_id> all_disabled();

 private:
  sql::connection& db_;
  sql::statement find_;
  sql::statement is_disabled_;
  sql::statement is_guest_;
  sql::statement mark_guest_;
  sql::statement set_disabled_at_;
};

}  // namespace chepiao
