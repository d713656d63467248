#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "back_office/accounting/book_month.h"
#include "back_office/accounting/entry.h"
#include "server/endpoint/context.h"

namespace chepiao::api::books {

// A reader of a month's entries from all sources, day by day: the sales journal's, then cash
// differences and those of accounts, then the day's end. A past day always gives the same entries
// in the same order. It holds one day of the smaller sources at a time, and blocks.
class month_entries {
 public:
  // Both outlive it. The sums must have caught up.
  month_entries(request_context const&, accounting::book_month const&);

  // Valid until the next call. Null after the last, or after a refusal.
  accounting::accounting_entry const* next();
  result<void> status() const { return status_; }

 private:
  result<void> read_more();
  void add_cash_differences(instant begin, instant end);

  request_context const& context_;
  accounting::book_month const& month_;
  service_day day_;
  std::int64_t block_ = 0;
  std::vector<accounting::accounting_entry> entries_;
  std::size_t position_ = 0;
  result<void> status_;
};

}  // namespace chepiao::api::books
