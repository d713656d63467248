#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "sales/availability/place_counts.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/availability.h"
#include "sales/quota/quota_policies.h"

namespace chepiao {

// What departures have left at one moment for who buys on the web.
struct live_places {
  timetable const& schedule;
  sale_limits const& limits;
  quota_policies const* quotas = nullptr;  // null: whoever comes first has what is free
  instant now{};

  // `counts` are the departure's; null: nobody ever held from it.
  place_counts of(service const&, departure_id, free_counts const* counts) const;
};

}  // namespace chepiao
