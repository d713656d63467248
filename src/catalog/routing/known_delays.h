#pragma once

#include <algorithm>

#include "catalog/timetable/transfer_table.h"
#include "platform/base/instant.h"

namespace chepiao {

// The delays that the planner allows for. A train that is early may lose that time again, so it
// counts as arriving on time, and scheduled arrivals stay lower bounds.
class known_delays {
 public:
  virtual ~known_delays() = default;

  virtual seconds arrival_delay(train_stop) const = 0;
  virtual seconds departure_delay(train_stop) const = 0;
  // departure_delay() if it is negative, else 0. It is asked of far more trains.
  virtual seconds early_departure(train_stop at) const {
    return std::min(departure_delay(at), seconds{0});
  }
  seconds late_arrival(train_stop at) const { return std::max(arrival_delay(at), seconds{0}); }
  // The sale's own rule for the time between two trains, beside the minimum time to change.
  virtual bool is_missed(seconds scheduled_gap, seconds expected_gap) const = 0;
};

}  // namespace chepiao
