#pragma once

#include <span>
#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/feed/import_report.h"

// The codes by which products refer to the rest of a catalog, and it to them. A text that cannot be
// parsed is skipped here, and refused when the version is checked.

namespace chepiao {

// Adds the areas in force that products name and `next` lacks, since no feed knows of them.
void keep_product_areas(tariff& next, catalog_bundle const& in_force);

// Throws unusable_feed "bad_products" if a product newly names a station, area, class or passenger
// type that does not exist. One that it names in force already gets a note, so that a timetable can
// drop it. So does a rule set or a tax rate for an unknown product. `in_force` may be null.
void check_product_references(catalog_bundle const& next,
                              catalog_bundle const* in_force,
                              std::span<std::string const> defined_classes,
                              service_day today,
                              import_report&);

}  // namespace chepiao
