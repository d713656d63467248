#include "server/wiring/back_office_module.h"

#include <future>
#include <utility>
#include <vector>

#include "retail/counter/cash_fold.h"
#include "retail/order_notes/staff_note_keys.h"
#include "retail/reports/sales_fold.h"
#include "sales/dashboard/failed_payments.h"
#include "sales/dashboard/waitlist_demand.h"
#include "sales/departure_board/departure_fold.h"
#include "sales/order_index/order_index_fold.h"
#include "server/wiring/store_copy.h"

namespace chepiao::app {
namespace {

std::vector<fold_definition> reporting_folds(live_catalog& catalog) {
  return {order_index_fold(),    cash_fold_definition(), departure_fold_definition(),
          waitlist_total_fold(), failed_payments_fold(), reports::sales_fold(catalog)};
}

std::vector<journal::row> read_rows(pipeline& sales, std::uint64_t after, std::size_t bytes) {
  auto task = std::promise<std::vector<journal::row>>{};
  auto rows = task.get_future();
  sales.read_journal(after, bytes,
                     [task = std::move(task)](std::vector<journal::row> read,
                                              std::exception_ptr const& failure) mutable {
                       failure ? task.set_exception(failure) : task.set_value(std::move(read));
                     });
  return rows.get();
}

}  // namespace

back_office_module::back_office_module(module_environment const& env,
                                       journal::log& log,
                                       pipeline& sales,
                                       identity const& accounts)
    : records{env.config.folder},
      reporting{env.config.folder, reporting_folds(env.catalog),
                [&log](std::uint64_t seq) { return log.find(seq); }},
      note_cipher{staff_note_keys(accounts), env.random},
      counter{records, note_cipher, reporting, sales},
      folder_{env.config.folder},
      sales_{sales} {}

void back_office_module::start() {
  counter.shifts.limit_to(sales_.figures().durable_seq);
  reporting.start({.end = [this] { return sales_.figures().durable_seq; },
                   .read = [this](std::uint64_t after,
                                  std::size_t bytes) { return read_rows(sales_, after, bytes); }});
}

void back_office_module::stop() {
  counter.pool.stop();
  reporting.stop();
  lookups.stop();
  reports.stop();
}

void back_office_module::backup(std::filesystem::path const& folder) {
  copy_database(folder_ / "back_office.db", folder / "back_office.db");
}

}  // namespace chepiao::app
