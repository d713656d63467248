#pragma once

#include "catalog/bundle_import/import_bundle.h"
#include "planning/catalog_drafts/base_catalog.h"
#include "planning/catalog_drafts/renamed_entities.h"

namespace chepiao {

// Whether the import's prices end where those of a later edition in force begin.
bool has_later_prices(imported_bundle const&);

// Gives the prices of an import their dates. They start with its timetable, and the days before
// keep theirs. A change of prices that the operator has scheduled still begins on its day.
void date_imported_prices(imported_bundle&,
                          base_catalog const& in_force,
                          renamed_entities const&,
                          import_request const&);

}  // namespace chepiao
