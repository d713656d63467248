#include "server/wiring/reporting_folds.h"

#include "retail/counter/cash_fold.h"
#include "retail/reports/sales_fold.h"
#include "sales/dashboard/failed_payments.h"
#include "sales/dashboard/waitlist_demand.h"
#include "sales/departure_board/departure_fold.h"
#include "sales/order_index/order_index_fold.h"

namespace chepiao::app {

std::vector<fold_definition> reporting_folds(live_catalog& catalog) {
  return {order_index_fold(),    cash_fold_definition(), departure_fold_definition(),
          waitlist_total_fold(), failed_payments_fold(), reports::sales_fold(catalog)};
}

}  // namespace chepiao::app
