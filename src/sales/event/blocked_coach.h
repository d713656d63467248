#pragma once

#include <string>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// A coach that is withheld from sale as a whole. It names stations and printed seats, so that it
// outlasts a new route or vehicle.
struct blocked_coach {
  std::string coach;                    // as printed
  std::vector<station_id> leaving;      // it is blocked from each of these to the next stop
  std::vector<std::string> released{};  // seats that were put on sale again by name
  friend bool operator==(blocked_coach const&, blocked_coach const&) = default;
};

}  // namespace chepiao
