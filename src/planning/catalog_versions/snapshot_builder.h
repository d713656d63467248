#pragma once

#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_versions/catalog_problem.h"
#include "retail/documents/invoice_terms.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao {

struct catalog_overrides;

// The texts of the bundle that cannot be parsed, one problem for each. An overridden text counts
// too, because the next run may not override it.
std::vector<catalog_problem> text_problems(catalog_bundle const&);

// Lays the overrides over a bundle and parses its texts. Throws unusable_feed if there are
// text_problems.
shared_catalog build_snapshot(catalog_bundle,
                              catalog_version,
                              digest256 const&,
                              catalog_overrides const&);

// The same for computing an impact: without a number, and without bid prices, which are slow to
// make.
shared_catalog build_preview(catalog_bundle, catalog_overrides const&);

// Without a text: the network's name as the seller, and no tax. Does not throw for the content of a
// snapshot.
invoice_terms invoice_terms_of(catalog_bundle const&);

}  // namespace chepiao
