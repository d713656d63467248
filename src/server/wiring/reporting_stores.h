#pragma once

#include <filesystem>

#include "back_office/accounting/books_basis.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/journal/journal.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::app {

// The console's two read models. Each follows the journal on its own, so neither waits for the
// other.
struct reporting_stores {
  // The log is only used here. The catalog outlives the stores.
  reporting_stores(std::filesystem::path const& data_folder,
                   live_catalog&,
                   journal::log&,
                   accounting::books_basis const&,
                   bool counts_test_orders);

  // The source is read by two threads.
  void start(journal_source const&);
  void stop();

  reporting_store sums;   // sums.db: cash, and the sums of reports
  reporting_store index;  // reporting.db: orders, departures and failed payments
};

}  // namespace chepiao::app
