#pragma once

// An operator's fare between two stations goes before a feed's fare for the same ride, although the
// two are different entities.

#include <optional>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/entity_key.h"

namespace chepiao {

// Of the latest area fares for an adult, the lowest on the services that a key of `fares` covers.
std::optional<minor_units> fare_hidden_by(catalog_bundle const&, entity_key const& pair_fare);

}  // namespace chepiao
