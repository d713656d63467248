#pragma once

#include <cstdint>
#include <utility>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/service_day.h"

namespace chepiao {

// How many days after the run began who gets on there does so, by the operator's clock.
constexpr std::int32_t boarding_days(service const& run, stop_index from) {
  constexpr auto kSecondsPerDay = std::int32_t{86'400};
  auto const& c = run.calls[std::to_underlying(from)];
  return (c.departs_s != kNoTime ? c.departs_s : c.arrives_s) / kSecondsPerDay;
}

// The calendar day on which the traveller gets on.
constexpr service_day boarding_day(service const& run, departure_id id, stop_index from) {
  return id.day + boarding_days(run, from);
}

}  // namespace chepiao
