#pragma once

#include <cstdint>
#include <memory>

#include "platform/journal/journal.h"
#include "platform/journal/snapshot_folder.h"
#include "sales/engine/engine.h"
#include "sales/inventory/availability.h"
#include "sales/offer/rules.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {

struct recovered_state {
  std::shared_ptr<availability> seats;  // outlives the engine
  std::unique_ptr<engine> state;
  journal::position at;            // the last row of a snapshot or a replica
  std::uint64_t bytes_folded = 0;  // of the journal, after the snapshot
  recovery_report report;          // without the epoch
};

// The newest good snapshot, or the empty state. Throws as recover().
recovered_state load_snapshot(selling_rules const&, journal::log&, snapshot_folder const&);

// Newest good snapshot, then the fold of the journal after it; nothing is decided again. Throws
// corrupt_journal, also when a whole snapshot proves that the journal lost rows, and
// std::system_error.
recovered_state recover(selling_rules const&, journal::log&, snapshot_folder const&);

// The same from the state of a replica, in a time that does not depend on its size: it reads only
// the rows after `at`, and reports no state root.
recovered_state resume(recovered_state, journal::log&);

}  // namespace chepiao
