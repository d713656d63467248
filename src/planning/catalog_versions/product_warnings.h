#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sales/inventory/availability.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao {

// What a change of products means for those that are sold. It does not prevent an activation.
struct product_warning {
  std::string_view code;  // such as extra_over_capacity
  std::string en;
  std::string zh;
};

// `open` are the departures that have counts.
std::vector<product_warning> product_warnings(catalog_snapshot const& in_force,
                                              catalog_snapshot const& next,
                                              availability const&,
                                              std::span<departure_id const> open);

// Whether the shop and the counter ask for them. Cards stay valid when their sale ends.
bool takes_passes(catalog_snapshot const&);
bool takes_vouchers(catalog_snapshot const&);

}  // namespace chepiao
