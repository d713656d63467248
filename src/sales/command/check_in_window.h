#pragma once

#include <chrono>

// The time in which a ticket can be checked in.

namespace chepiao {

// Before boarding. A passenger who comes for the same service a day early comes before that.
constexpr auto kCheckInOpens = std::chrono::hours{24};
// After the last arrival, because not every delay is announced.
constexpr auto kCheckInCloses = std::chrono::hours{6};

}  // namespace chepiao
