#pragma once

#include "catalog/fare/products.h"
#include "planning/catalog_versions/catalog_difference.h"

// The products, discounts and passenger types that differ between two catalogs.

namespace chepiao {

changed_items product_difference(catalog_bundle const& from, catalog_bundle const& to);
changed_items discount_difference(catalog_bundle const& from, catalog_bundle const& to);
changed_items passenger_type_difference(catalog_bundle const& from, catalog_bundle const& to);

// The products whose amount stays as it is although the currency changes.
std::vector<product> unconverted_products(catalog_bundle const& from, catalog_bundle const& to);

}  // namespace chepiao
