#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "back_office/accounting/entry_log.h"
#include "back_office/accounting/posted_order.h"
#include "back_office/reporting/sum_table.h"

namespace chepiao::accounting {

// Gathers the postings of a journal record into one entry for each booking, and keeps the daily
// sums in step with them. Amounts are debits, or credits if negative.
class entry_builder {
 public:
  // Tax has been recorded with the sale since `upgraded_at`.
  entry_builder(sql::connection&, instant upgraded_at);

  void begin_record(instant at, service_day today);
  service_day today() const { return entry_.day; }
  instant now() const { return entry_.at; }

  // The postings that follow are about this booking, if any. An entry has the first of its events'
  // kinds in the order of entry_kind.
  void about(order_id booking, currency, entry_kind);
  void post(account_role, minor_units amount, tax_rate const& = {});
  void post_receivable(account_id party, minor_units amount);

  // For a test order, these three use the account `test_money`.
  // Credits the order's prepayment.
  void prepay(posted_order&, minor_units amount);
  // Credits the line's base to revenue that is earned on that day, and its tax. `sign` is -1 to
  // reverse it. Without a day it is earned at once.
  void sell(
      posted_order const&, account_role, tax_line const&, std::optional<service_day>, int sign);
  // The same for the base alone.
  void earn(posted_order const&,
            account_role,
            tax_rate const&,
            minor_units base,
            std::optional<service_day>);

  // Cash shifts depend on the same store, so an unbalanced entry is logged and does not stop it.
  void finish_entry();
  bool has_entries() const { return has_entries_; }  // of this object
  void flush();

 private:
  instant upgraded_at_;
  entry_log log_;
  sum_table<2, std::int32_t, currency, payment_method, std::string, std::int32_t, bool> tax_days_;
  sum_table<1, std::int32_t, currency, account_role, std::string, std::int32_t> earnings_;
  accounting_entry entry_;
  std::optional<order_id> booking_;  // none: no entry is begun
  bool has_entries_ = false;
};

}  // namespace chepiao::accounting
