#pragma once

#include <filesystem>

namespace chepiao::app {

// Copies the archived rows of a backup's journals back into their journal.db, for programs that
// read it with SQL. The chain is checked from the first row. The backup stays restorable, also
// after a failure. Throws what journal::copy_rows throws, and std::system_error.
void unpack_archived_rows(std::filesystem::path const& backup);

}  // namespace chepiao::app
