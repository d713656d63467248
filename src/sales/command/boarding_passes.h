#pragma once

#include <optional>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// Passes that may board one departure without a reservation, and are valid for the same rides.
struct boarding_passes {
  struct pass {
    order_id id;
    std::optional<int> rides_left;  // none: any number
  };
  place_class_id place_class{};
  std::vector<stop_index> boards;   // where the holder may get on
  std::vector<stop_index> alights;  // and off
  std::vector<pass> passes;
};

}  // namespace chepiao
