#pragma once

#include "catalog/timetable/transfer_table.h"
#include "platform/base/instant.h"

namespace chepiao {

// The delays that the planner allows for. None is negative, so scheduled times stay lower bounds.
class known_delays {
 public:
  virtual ~known_delays() = default;

  virtual seconds arrival_delay(train_stop) const = 0;
  virtual seconds departure_delay(train_stop) const = 0;
  // The sale's own rule for the time between two trains, beside the minimum time to change.
  virtual bool is_missed(seconds scheduled_gap, seconds expected_gap) const = 0;
};

}  // namespace chepiao
