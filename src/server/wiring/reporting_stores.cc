#include "server/wiring/reporting_stores.h"

#include "back_office/counter/cash_fold.h"
#include "back_office/dashboard/failed_payments.h"
#include "back_office/dashboard/waitlist_demand.h"
#include "back_office/departure_board/departure_fold.h"
#include "back_office/order_index/order_index_fold.h"
#include "back_office/reporting/reporting_file.h"
#include "back_office/reports/sales_fold.h"
#include "back_office/voucher_register/register_fold.h"

namespace chepiao::app {

reporting_stores::reporting_stores(std::filesystem::path const& data_folder,
                                   live_catalog& catalog,
                                   journal::log& log,
                                   accounting::books_basis const& basis,
                                   bool counts_test_orders)
    : sums{{.file = data_folder / kSumsFile,
            .commit_interval = milliseconds{200},
            .lag_limit = seconds{1}},
           {cash_fold_definition(), reports::sales_fold(catalog, basis, counts_test_orders),
            voucher_register_fold()},
           [&log](std::uint64_t seq) { return log.find(seq); }},
      index{{.file = data_folder / kReportingFile,
             .commit_interval = seconds{4},
             .lag_limit = seconds{60}},
            {order_index_fold(), departure_fold_definition(counts_test_orders),
             waitlist_total_fold(), failed_payments_fold()},
            [&log](std::uint64_t seq) { return log.find(seq); }} {}

void reporting_stores::start(journal_source const& source) {
  sums.start(source);
  index.start(source);
}

void reporting_stores::stop() {
  sums.stop();
  index.stop();
}

}  // namespace chepiao::app
