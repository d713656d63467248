#pragma once

#include "planning/catalog_versions/catalog_difference.h"

// The products, discounts and passenger types that differ between two catalogs.

namespace chepiao {

changed_items product_difference(catalog_bundle const& from, catalog_bundle const& to);
changed_items discount_difference(catalog_bundle const& from, catalog_bundle const& to);
changed_items passenger_type_difference(catalog_bundle const& from, catalog_bundle const& to);

}  // namespace chepiao
