#pragma once

#include <vector>

#include "platform/journal/journal.h"
#include "sim/products/price_list.h"

namespace chepiao::sim::products {

// Gives a journal whose days are all closed to the product's reporting store, and compares the
// reports with the model and with the ledger, day by day. Throws `wrong`.
void check_reports(journal::log&, std::vector<price_list> const&);

}  // namespace chepiao::sim::products
