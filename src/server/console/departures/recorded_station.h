#pragma once

#include "contract/schemas/StationRef.h"
#include "sales/event/itinerary.h"

namespace chepiao::api::console {

// A station as the journal recorded it.
inline contract::StationRef recorded_station_json(station_facts const& facts) {
  return {.code = facts.code, .name = facts.name, .name_en = facts.name_en};
}

}  // namespace chepiao::api::console
