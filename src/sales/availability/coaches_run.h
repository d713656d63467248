#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// The coaches with which a departure is run: the timetable's, unless the operator named others.
// `counts` null: nobody ever held from it.
inline formation const& coaches_run(timetable const& schedule,
                                    service const& run,
                                    free_counts const* counts) {
  if (counts != nullptr && !counts->formation().empty()) {
    if (auto const other = schedule.formation_called(counts->formation())) {
      return schedule.formations[*other];
    }
  }
  return schedule.formation_of(run);
}

}  // namespace chepiao
