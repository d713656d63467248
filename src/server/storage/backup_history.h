#pragma once

#include <filesystem>

#include "platform/journal/archived_log.h"

namespace chepiao::app {

// Whether the journal in a backup's `folder` is an earlier state of `live`, that is, whether its
// last row is in that hash chain. No id would do: a cluster's backups share none, a key file can
// outlive its database, and a restored copy keeps both. Writes nothing. False, with a warning in
// the log, if either journal cannot be read.
bool is_earlier_state(std::filesystem::path const& folder, journal::archived_log& live);

}  // namespace chepiao::app
