#include "server/wiring/back_office_module.h"

#include "back_office/order_notes/staff_note_keys.h"
#include "server/storage/store_copy.h"
#include "server/wiring/pipeline_journal.h"
#include "server/wiring/reporting_folds.h"

namespace chepiao::app {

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
  reporting.start(journal_of(sales_));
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
