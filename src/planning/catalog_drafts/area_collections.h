#pragma once

#include <cstddef>

#include "catalog/fare/tariff.h"
#include "planning/catalog_drafts/collection.h"

// The collections `areas`, `area-fares` and `conditional-fares`.

namespace chepiao {

struct area_fare;

// Without the conditions that only a GTFS feed can state.
bool is_plain_area_fare(area_fare const&);

// Its areas, class and passenger type.
entity_key area_fare_key(timetable const&, tariff const&, area_fare const&);
// Whether such a key starts with the fare's areas. Does not allocate.
bool has_areas_of(tariff const&, area_fare const&, entity_key const&);

void add_area_collections(collection_list&);
void add_conditional_fare_collection(collection_list&);

// The area fares that `area-fares` does not list, because they depend on routes or times.
std::size_t count_conditional_fares(tariff const&);

}  // namespace chepiao
