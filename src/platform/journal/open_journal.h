#pragma once

#include <filesystem>
#include <memory>

#include "platform/journal/journal.h"

namespace chepiao::journal {

// The journal that `folder` (a data folder, or its agency folder) keeps: a postgres_log if the data
// folder is mounted, else a sqlite_log. Throws what their constructors throw.
std::unique_ptr<log> open_journal(std::filesystem::path const& folder);

}  // namespace chepiao::journal
