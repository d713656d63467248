#pragma once

#include <memory>

#include "planning/catalog_drafts/collection.h"

namespace chepiao {

// The collection `fare-rules`: the multipliers, passenger rules and price limits of fares.toml.
std::unique_ptr<collection const> make_fare_rules_document();

}  // namespace chepiao
