#pragma once

#include <cstdint>

#include "back_office/reporting/sum_table.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "sales/event/event.h"
#include "sales/event/ledger_account.h"

namespace chepiao::reports {

inline constexpr auto kTestMoneySchema = R"sql(
CREATE TABLE test_money_days (
  currency  TEXT    NOT NULL,
  account   INTEGER NOT NULL,
  day       INTEGER NOT NULL,
  amount    INTEGER NOT NULL,
  PRIMARY KEY (currency, account, day)
) STRICT, WITHOUT ROWID;
)sql";

// The part of the fold that sums what test orders have moved in the ledger's accounts, and what the
// reports therefore leave out.
class test_money_sums {
 public:
  explicit test_money_sums(sql::connection& db) : days_{db, "test_money_days", {"amount"}} {}

  void add(currency money, service_day day, ledger_account account, std::int64_t amount) {
    if (amount != 0) days_.add({money, account, day.days}, {amount});
  }
  void flush() { days_.flush(); }

 private:
  sum_table<1, currency, ledger_account, std::int32_t> days_;
};

// Moves the test money in a closed day's balances to the account `sandbox`, so that the others
// equal the reports.
void set_test_money_apart(sql::connection& sums, day_closed&);

}  // namespace chepiao::reports
