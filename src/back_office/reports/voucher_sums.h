#pragma once

#include <cstdint>

#include "back_office/reporting/sum_table.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"

namespace chepiao::reports {

inline constexpr auto kVoucherSchema = R"sql(
CREATE TABLE voucher_days (
  currency  TEXT    NOT NULL,
  day       INTEGER NOT NULL,
  movement  INTEGER NOT NULL,
  amount    INTEGER NOT NULL,
  PRIMARY KEY (currency, day, movement)
) STRICT, WITHOUT ROWID;
)sql";

// Why the balances of vouchers change. `redeemed` and `voided` lower them.
enum class voucher_movement : std::uint8_t {
  gift_cards,  // sold, less those refunded
  goodwill,
  credited,  // refunds as credit
  returned,  // of what vouchers had paid
  redeemed,
  voided,
  imported,  // opening balances
};

// The part of the fold that mirrors the ledger's account of vouchers.
class voucher_sums {
 public:
  explicit voucher_sums(sql::connection& db) : days_{db, "voucher_days", {"amount"}} {}

  void add(currency money, service_day day, voucher_movement movement, std::int64_t amount) {
    if (amount != 0) {
      days_.add({money, day.days, movement}, {amount});
    }
  }
  void flush() { days_.flush(); }

 private:
  sum_table<1, currency, std::int32_t, voucher_movement> days_;
};

}  // namespace chepiao::reports
