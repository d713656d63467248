#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// A service that runs departures of a previous one under another id.
struct service_heir {
  service_id id{};
  std::int32_t days_later = 0;    // its service day, counted from that of the previous one
  std::optional<day_set> days{};  // of the previous one; none: all on which the heir runs

  bool takes(service_day old_day) const { return !days || days->has(old_day); }
};

// The map from old departures to new, by previous id. A departure whose own service still runs that
// day keeps its id, and is not listed.
using service_heirs = std::multimap<service_id, service_heir>;

}  // namespace chepiao
