#pragma once

#include <cstdint>

#include "catalog/routing/planner_bounds.h"
#include "catalog/routing/planner_days.h"
#include "catalog/routing/planner_network.h"
#include "catalog/timetable/grouped.h"

namespace chepiao {

// When a journey can end that needs one more leg, by the hour: what planner_bounds knows for any
// hour, but exact for who rides without asking the filter. Times as planner_days says.
class planner_last_legs {
 public:
  // Of legs that leave within [earliest_s, latest_s].
  planner_last_legs(planner_network const&,
                    planner_ends const&,
                    planner_days&,
                    std::int32_t earliest_s,
                    std::int32_t latest_s);

  // The earliest arrival at the destination after arriving at that station; kNever: there is none.
  std::int32_t ends_s(std::uint32_t station, std::int32_t arrives_s) const;

 private:
  struct entry {
    std::int32_t departs_s = 0;
    std::int32_t ends_s = 0;  // the earliest of this one and those that leave later
  };

  planner_network const& network_;
  grouped<entry> by_station_;  // in order of departure
};

}  // namespace chepiao
