#pragma once

#include <optional>

#include "planning/catalog_versions/catalog_service.h"

namespace chepiao {

struct safe_part {
  catalog_bundle content;
  std::size_t closed_departures = 0;
  bool holds_prices = false;
};

// What can be applied of an import that was refused. The prices and positions in force stay if the
// guard doubts the new ones. Departures whose passengers need a decision stay as they were sold,
// and are closed for sale, like new services without a known vehicle. Nothing if the source as a
// whole is in doubt.
std::optional<safe_part> safe_part_of(catalog_bundle next,
                                      catalog_bundle const& in_force,
                                      activation_outcome const& refused);

}  // namespace chepiao
