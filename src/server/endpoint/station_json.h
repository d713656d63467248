#pragma once

#include "catalog/timetable/english_name.h"
#include "contract/schemas/StationRef.h"
#include "sales/event/itinerary.h"

// A station in a response: from the timetable, or as the journal recorded it.

namespace chepiao::api {

inline contract::StationRef station_ref_json(station const& at) {
  auto out = contract::StationRef{.code = at.code, .name = at.name, .name_en = english_name(at)};
  if (!at.address.empty()) out.address = at.address;
  if (!at.directions.empty()) out.directions = at.directions;
  return out;
}

inline contract::StationRef station_ref_json(station_facts const& at) {
  return {.code = at.code, .name = at.name, .name_en = at.name_en};
}

}  // namespace chepiao::api
