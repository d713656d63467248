#pragma once

#include <string>

#include "catalog/timetable/station_places.h"
#include "platform/i18n/operator_translations.h"

namespace chepiao {

// boarding_point_text() for a reader. The address stays as it is, for maps and taxi drivers.
inline std::string boarding_point_in(timetable const& schedule, station_id id, language in) {
  auto out = boarding_point_text(schedule, id);
  if (auto const* const stop = schedule.find(id); stop != nullptr && !stop->directions.empty()) {
    out.resize(out.size() - stop->directions.size());
    out += translated(stop->directions, in);
  }
  return out;
}

}  // namespace chepiao
