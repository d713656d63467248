#pragma once

#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "platform/db/sql.h"

namespace chepiao {

// The fares that were charged to agencies' funds until this day closed, less those credited back.
// The ledger has them in its account `counter`, although no cash came in.
minor_units agency_fares_until(sql::connection& reporting, currency, service_day closed);

}  // namespace chepiao
