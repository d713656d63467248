#pragma once

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/command/refusals.h"

namespace chepiao {

// The rule for a stop that a vehicle is said to have reached: by the timetable, it has left the
// stop before.
inline result<void> check_stop_reachable(instant leaves_stop_before, instant now) {
  if (now < leaves_stop_before) return refuse(refusal_code::stop_not_reached, "at");
  return {};
}

}  // namespace chepiao
