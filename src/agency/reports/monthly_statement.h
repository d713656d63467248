#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "agency/reports/wording.h"
#include "agency/tasks/money_desk.h"
#include "platform/base/result.h"
#include "platform/render/table.h"

// The statement of an account for one month. It is read from the parts of the agency ledger that
// never expire, by the time of posting, so a month that is over stays as it is.

namespace chepiao::reports {

enum class statement_item : std::uint8_t {
  sales,
  refunds,
  commission,
  payments,
  other,  // corrections, and the fees and fares of tasks as one line for each day
};

struct statement_line {
  instant at{};
  statement_item item{};
  std::string reference{};      // of a booking, or the remark of a payment
  agency::fine_units amount{};  // what it adds to the balance
};

struct monthly_statement {
  agency::fine_units opening{};
  std::vector<statement_line> lines{};  // oldest first

  agency::fine_units total(statement_item) const;
  agency::fine_units closing() const;
};

// From `begin`, and before `end`. Blocks. Refusals: invalid_field (month: more lines than a file
// can have), overloaded.
result<monthly_statement> read_monthly_statement(bureau::money_desk const&,
                                                 account_id,
                                                 instant begin,
                                                 instant end);

// The totals, then each line with the balance after it. Without a title.
sheets::table monthly_statement_table(monthly_statement, wording const&, int currency_digits);

}  // namespace chepiao::reports
