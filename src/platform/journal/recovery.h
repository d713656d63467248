#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/journal/journal.h"
#include "platform/journal/snapshot_folder.h"

// Start-up steps common to every journal: load_newest_snapshot(), then replay() of the rows after
// it (replay.h), then log::begin_epoch() at epoch_start_time().

namespace chepiao::journal {

struct snapshot_choice {
  std::uint64_t seq = 0;           // 0: no snapshot was usable
  std::vector<std::string> notes;  // which newer ones were skipped, and why
};

// Offers the snapshots to `load`, newest first, until it accepts one. `load` rejects a snapshot by
// throwing corrupt_bytes, and must then keep nothing of it. Unreadable and damaged files are
// skipped. Throws corrupt_journal if an intact snapshot proves that the journal has lost rows.
snapshot_choice load_newest_snapshot(log&,
                                     snapshot_folder const&,
                                     std::function<void(snapshot const&)> const& load);

// Returns the position of a row that `evidence` (such as "a snapshot") shows to have been durable.
// Throws corrupt_journal if the row is missing or has another hash.
position require_row(log&, std::uint64_t seq, digest256 const& hash, std::string_view evidence);

// The log time at which a new epoch begins. Log time never goes back, and stands still while the
// clock is behind it: throws std::runtime_error if that would be for more than kClockGapDays.
// `name` is the journal's in that message.
instant epoch_start_time(log const&, instant now, std::string_view name);

}  // namespace chepiao::journal
