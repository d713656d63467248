#pragma once

#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// The sales on the timetable in use, which an import must keep valid.
struct sold_departures {
  std::vector<departure_id> departures;  // opened by an order or by staff
  bool at_assumed_fares = false;         // the tariff in use did not come from a feed
};

}  // namespace chepiao
