#pragma once

#include <cstdint>
#include <vector>

#include "agency/host/turn.h"
#include "platform/base/result.h"

namespace chepiao::host {

// What a journey has left in one class, for agencies.
struct class_left {
  class_seats const* seats = nullptr;
  std::uint16_t free = 0;
  std::uint16_t standing = 0;
  bool lets_stand = false;
};
// In the order of the timetable's classes. Nothing is left where check_sold() refuses.
std::vector<class_left> seats_left(turn const&, direct_journey const&);

// Refusals: departure_cancelled, sales_closed.
result<void> check_sold(turn const&, direct_journey const&);

// A: ten or more; 1 to 9; L: none, but there is a waitlist.
char availability_sign(std::uint16_t free);

}  // namespace chepiao::host
