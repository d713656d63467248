#pragma once

#include <cstdint>
#include <optional>

#include "back_office/accounting/reported_facts.h"
#include "back_office/reporting/payment_table.h"
#include "back_office/reporting/sum_table.h"
#include "back_office/reports/day_sums.h"
#include "back_office/reports/test_money_sums.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"

namespace chepiao::reports {

inline constexpr auto kPaymentSchema = R"sql(
CREATE TABLE report_losses (
  payment   TEXT    PRIMARY KEY,
  covered   INTEGER NOT NULL,  -- refunds that were not sent, because reversals had made them
  lost      INTEGER NOT NULL   -- its part of the ledger's account of reversals, negated
) STRICT, WITHOUT ROWID;
CREATE TABLE report_provider_days (
  currency  TEXT    NOT NULL,
  day       INTEGER NOT NULL,
  method    INTEGER NOT NULL,
  taken     INTEGER NOT NULL,
  paid_out  INTEGER NOT NULL,
  PRIMARY KEY (currency, day, method)
) STRICT, WITHOUT ROWID;
CREATE TABLE report_test_payments (payment TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;
CREATE TABLE report_reversals (
  payment    TEXT    NOT NULL,
  reference  TEXT    NOT NULL,
  withdrawn  INTEGER NOT NULL,
  completed  INTEGER NOT NULL,
  PRIMARY KEY (payment, reference)
) STRICT, WITHOUT ROWID;
)sql";

// The part of the fold for provider payments: their daily sums, those that came too late for their
// order, and reversals. It mirrors sales/booking/state/apply_money.cc. None changes revenue. A
// payment stays here when it leaves the engine.
class payment_sums {
 public:
  payment_sums(sql::connection&, day_sums&, test_money_sums&);

  // Before it is received: a payment in a provider's test mode, which the sums do not count.
  void leave_out(payment_id);
  void apply(payment_begun const&, event_time const&);
  void apply(payment_received const&, event_time const&);
  void apply(payout_settled const&, event_time const&);
  void apply(reversal_recorded const&, event_time const&);
  void apply(payment_ended const&, event_time const&);
  void flush();

  std::optional<payment_terms> find(payment_id id) { return payments_.find(id); }
  // By the last payout or reversal.
  accounting::reversal_change last_change() const { return last_change_; }

 private:
  std::optional<payment_terms> provider_payment(payment_id);
  bool is_counted(payment_id);
  void add_paid_out(payment_terms const&, std::int64_t amount, event_time const&);
  void update_loss(payment_terms const&, std::int64_t newly_covered, event_time const&);

  sql::connection& db_;
  day_sums& days_;
  test_money_sums& test_money_;
  payment_table payments_;
  sum_table<2, currency, std::int32_t, payment_method> provider_days_;
  accounting::reversal_change last_change_;
  payment_id last_left_out_{};  // saves each sale a query
};

}  // namespace chepiao::reports
