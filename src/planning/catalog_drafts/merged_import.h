#pragma once

#include "catalog/bundle_import/import_bundle.h"

namespace chepiao {

// An import as a three-way merge of the source's last edition, its next one and the operator's
// changes (ADR 47). It is import_bundle(), with those changes made again and the prices dated.
// Throws what that throws.
imported_bundle merged_import(import_request const&,
                              catalog_bundle const* base,
                              import_progress const& = {});

}  // namespace chepiao
