#include "back_office/counter/agency_fares.h"

#include "back_office/counter/cash_movements.h"
#include "platform/db/values.h"

namespace chepiao {

minor_units agency_fares_until(sql::connection& reporting, currency money, service_day closed) {
  auto row = reporting.prepare(
      "SELECT position FROM cash_closings WHERE currency = ? AND day = ? ORDER BY position DESC "
      "LIMIT 1");
  if (!fill(row, money, closed.days).step()) return {};
  return cash_sums{reporting}.through(kAgencyFunds, money, row.integer(0)).net();
}

}  // namespace chepiao
