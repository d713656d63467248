#pragma once

#include <memory>

#include "planning/catalog_drafts/collection.h"

namespace chepiao {

// `passenger-types`: the types that a buyer chooses from, with the columns of passengers.csv.
std::unique_ptr<collection const> make_passenger_type_collection();

}  // namespace chepiao
