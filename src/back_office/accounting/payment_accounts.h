#pragma once

#include <optional>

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

 private:
  sql::statement replace_;
  sql::statement select_;
};

}  // namespace chepiao::accounting
