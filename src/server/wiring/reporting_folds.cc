#include "server/wiring/reporting_folds.h"

#include "back_office/counter/cash_fold.h"
#include "back_office/dashboard/failed_payments.h"
#include "back_office/dashboard/waitlist_demand.h"
#include "back_office/departure_board/departure_fold.h"
#include "back_office/order_index/order_index_fold.h"
#include "back_office/reports/sales_fold.h"

namespace chepiao::app {

std::vector<fold_definition> reporting_folds(live_catalog& catalog) {
  return {order_index_fold(),    cash_fold_definition(), departure_fold_definition(),
          waitlist_total_fold(), failed_payments_fold(), reports::sales_fold(catalog)};
}

}  // namespace chepiao::app
