#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "sales/booking/money/ledger.h"
#include "sales/event/event.h"

namespace chepiao {

// The books as they stand.
day_closed closing_of(ledger const&, service_day);

// When the operator's day ends to which this moment belongs.
instant end_of_day(timetable const&, instant);

}  // namespace chepiao
