#pragma once

#include <cstdint>
#include <map>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// A service that runs departures of a previous one under another id.
struct service_heir {
  service_id id{};
  std::int32_t days_later = 0;  // its service day, counted from that of the previous one
};

using service_heirs = std::multimap<service_id, service_heir>;  // by previous id

}  // namespace chepiao
