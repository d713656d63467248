#pragma once

#include <vector>

#include "back_office/reporting/reporting_fold.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::app {

// The folds that make up reporting.db. The catalog outlives them.
std::vector<fold_definition> reporting_folds(live_catalog&);

}  // namespace chepiao::app
