#pragma once

#include "platform/base/instant.h"

namespace chepiao {

// The delays of a ticket's leg that were announced when it was sold.
struct announced_delays {
  seconds departure{};
  seconds arrival{};
  friend bool operator==(announced_delays const&, announced_delays const&) = default;
};

}  // namespace chepiao
