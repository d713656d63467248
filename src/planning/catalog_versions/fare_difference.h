#pragma once

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_versions/catalog_difference.h"

namespace chepiao {

// Fares between stations, rates and band tables one by one, and each other table as a whole.
changed_items fare_difference(catalog_bundle const& from, catalog_bundle const& to);

}  // namespace chepiao
