#pragma once

#include <memory>

#include "agency/dispatch/dispatcher.h"
#include "agency/tasks/book_fold.h"
#include "agency/tasks/bureau.h"
#include "platform/db/sql.h"
#include "platform/journal/journal.h"
#include "platform/journal/snapshot_folder.h"

namespace chepiao::bureau {

struct recovered_state {
  std::unique_ptr<agency::dispatcher> state;
  bureau_report report;
};

// Newest good snapshot, then the fold of the journal after it; the books get what they miss, and
// papers of tasks that were never accepted are removed. Throws journal::corrupt_journal, also when
// a snapshot or the books prove that the journal lost rows, and sql::error.
recovered_state recover(
    agency::dispatch_rules, journal::log&, snapshot_folder const&, sql::connection&, book_fold&);

}  // namespace chepiao::bureau
