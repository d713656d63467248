#pragma once

#include <cstddef>

#include "catalog/fare/tariff.h"
#include "planning/catalog_drafts/collection.h"

// The collections `areas` and `area-fares`.

namespace chepiao {

struct area_fare;

// Without the conditions that only a GTFS feed can state.
bool is_plain_area_fare(area_fare const&);

void add_area_collections(collection_list&);

// The area fares that `area-fares` does not list, because they depend on routes or times.
std::size_t count_conditional_fares(tariff const&);

}  // namespace chepiao
