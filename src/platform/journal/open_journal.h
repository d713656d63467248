#pragma once

#include <filesystem>
#include <memory>

#include "platform/journal/archived_log.h"

namespace chepiao::journal {

// The journal that `folder` (a data folder, or its agency folder) keeps, with its archive. The
// table is a postgres_log if the data folder is mounted, else a sqlite_log. Throws what their
// constructors throw.
std::unique_ptr<archived_log> open_journal(std::filesystem::path const& folder);

// Opens a folder's SQLite journal after checking its file page by page. Throws likewise, and
// std::runtime_error if there is none.
std::unique_ptr<archived_log> open_checked_journal(std::filesystem::path const& folder);

}  // namespace chepiao::journal
