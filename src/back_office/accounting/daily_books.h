#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "back_office/accounting/entry.h"
#include "platform/db/sql.h"
#include "sales/event/refund_route.h"

// What the books sum by day, in sums.db: tax, and the revenue that each day earns.

namespace chepiao::accounting {

inline constexpr auto kDailyBooksSchema = R"sql(
CREATE TABLE book_tax_days (
  day       INTEGER NOT NULL,
  currency  TEXT    NOT NULL,
  method    INTEGER NOT NULL,  -- as in sales_days; that of test sales is the sandbox
  country   TEXT    NOT NULL,
  permille  INTEGER NOT NULL,
  earlier   INTEGER NOT NULL,  -- 1: under a release that recorded no tax
  base      INTEGER NOT NULL,
  tax       INTEGER NOT NULL,
  PRIMARY KEY (day, currency, method, country, permille, earlier)
) STRICT, WITHOUT ROWID;
-- Only the rows of today and later change.
CREATE TABLE book_earnings (
  day       INTEGER NOT NULL,
  currency  TEXT    NOT NULL,
  role      INTEGER NOT NULL,
  country   TEXT    NOT NULL,
  permille  INTEGER NOT NULL,
  base      INTEGER NOT NULL,
  PRIMARY KEY (day, currency, role, country, permille)
) STRICT, WITHOUT ROWID;
)sql";

// The account that owes revenue of this kind until it is earned.
constexpr account_role deferred_role(account_role revenue) {
  return revenue == account_role::passes ? account_role::deferred_passes
                                         : account_role::deferred_fares;
}

// One day's sales at one rate, less refunds.
struct tax_day {
  service_day day{};
  currency money{};
  tax_line sum{};
  // The part of its tax that no sale has. Earlier releases rounded each day once, and their days
  // keep those figures.
  minor_units rounding{};
};

// By day, currency and rate, twice on the day of an upgrade. Both days are included.
// Without methods, all sales but tests.
std::vector<tax_day> read_tax_days(sql::connection&,
                                   service_day from,
                                   service_day until,
                                   std::vector<payment_method> const& methods = {});

std::set<tax_rate> recorded_tax_rates(sql::connection&);

// The entries at the end of a day: what it has earned, and the rounding of its tax.
std::vector<accounting_entry> day_end_entries(sql::connection&, service_day, instant at);

}  // namespace chepiao::accounting
