#pragma once

#include "agency/dispatch/ids.h"
#include "agency/tasks/top_up_records.h"
#include "server/console/approvals/within_limit.h"

namespace chepiao::api::agencies {

// An amount of agency funds as the daily limits count it: in minor units, rounded up.
inline minor_units counted_funds(request_context const& c, agency::fine_units amount) {
  auto const step = count(bureau::fine_units_of(minor_units{1}, c.schedule.money));
  return minor_units{count(amount) / step + (count(amount) % step > 0 ? 1 : 0)};
}

}  // namespace chepiao::api::agencies
