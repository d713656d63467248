#pragma once

#include "back_office/reporting/reporting_fold.h"

namespace chepiao {

// The reporting store's index of all orders, and the timeline of each.
fold_definition order_index_fold();

}  // namespace chepiao
