#pragma once

#include <optional>
#include <set>

#include "back_office/accounting/entry.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"

namespace chepiao::accounting {

inline constexpr auto kPaymentAccountSchema = R"sql(
CREATE TABLE book_payments (
  payment   TEXT    PRIMARY KEY,
  role      INTEGER NOT NULL,
  currency  TEXT    NOT NULL,
  booking   TEXT    NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE book_test_providers (method INTEGER PRIMARY KEY) STRICT;
)sql";

// The account that money of a method comes from. That of the counter is cash.
account_role account_of(payment_method);

// The payments whose account does not follow from their method: tenders other than cash, tests, and
// stand-ins for forgotten payments. Throws sql::error.
class payment_accounts {
 public:
  struct row {
    account_role role{};
    currency money{};
    order_id booking{};
  };

  explicit payment_accounts(sql::connection&);

  void put(payment_id, row const&);
  std::optional<row> find(payment_id);

  // A provider is live until it is said to be in test mode.
  void set_test_mode(payment_method, bool);
  bool is_in_test_mode(payment_method method) const { return test_providers_.contains(method); }

 private:
  sql::connection& db_;
  sql::statement replace_;
  sql::statement select_;
  std::set<payment_method> test_providers_;
};

}  // namespace chepiao::accounting
