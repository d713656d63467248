#pragma once

#include "catalog/feed/import_report.h"

namespace chepiao {

// The error "nothing_usable" of a feed without a usable run. Its message has the first finding of
// each reason in the report, or else the tables that have no rows.
unusable_feed nothing_usable(import_report const&);

}  // namespace chepiao
