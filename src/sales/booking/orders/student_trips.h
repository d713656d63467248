#pragma once

#include <cstdint>
#include <span>

#include "platform/base/service_day.h"

namespace chepiao {

// From 1 October to 30 September.
struct academic_year {
  service_day first;
  service_day last;  // inclusive
};
academic_year academic_year_of(service_day);

// How many trips of the year the days are on which a student gets on trains, rising. The earliest
// begins a trip; what follows within `days_of_trip` days belongs to it, and so on.
int trips_in(std::span<service_day const> days, academic_year, int days_of_trip);

}  // namespace chepiao
