#pragma once

#include <filesystem>
#include <memory>

#include "cli/commands/catalog_target.h"

namespace chepiao::app {

// The catalog of a stopped server, whose folder it locks. A change is checked against the recovered
// journal and stored as the current version, which the next start activates. Throws what
// data_folder and require_stores throw.
std::unique_ptr<catalog_target> open_stopped_catalog(std::filesystem::path const& data_folder,
                                                     when_missing);

}  // namespace chepiao::app
