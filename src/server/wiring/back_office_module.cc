#include "server/wiring/back_office_module.h"

#include "back_office/order_notes/staff_note_keys.h"
#include "server/wiring/demo_wording.h"
#include "server/wiring/pipeline_journal.h"

namespace chepiao::app {
namespace {

accounting::books_basis fixed_books_basis(module_environment const& env,
                                          back_office_db& records,
                                          journal::log& log) {
  auto const has_history = log.end().seq > 1;  // the first row begins an epoch
  accounting::fix_earlier_tax(records, *env.catalog.current(), has_history, env.time.now());
  return accounting::read_books_basis(records);
}

}  // namespace

back_office_module::back_office_module(module_environment const& env,
                                       journal::log& log,
                                       pipeline& sales,
                                       identity const& accounts)
    : records{env.config.folder},
      basis{fixed_books_basis(env, records, log)},
      reporting{env.config.folder, env.catalog, log, basis, is_staging(env.config.arguments)},
      note_cipher{staff_note_keys(accounts), env.random},
      counter{records, note_cipher, reporting.sums, sales},
      sales_{sales} {
  if (auto const& json = env.config.arguments.demo_wording; !json.empty()) {
    seed_wording(wording, json);
  }
}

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

}  // namespace chepiao::app
