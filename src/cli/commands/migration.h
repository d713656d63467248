#pragma once

#include <filesystem>
#include <optional>

#include "cli/commands/load_database.h"

// The two directions of `chepiao migrate`. Each retires its source before it enables its target, so
// the two never sell at once, and each can be repeated after an interruption. They return nothing
// if an earlier run had already made the copy.

namespace chepiao::app {

std::optional<migration_report> migrate_to_database(std::filesystem::path const& folder,
                                                    cluster_data const&);

std::optional<migration_report> migrate_to_folder(cluster_data const&,
                                                  std::filesystem::path const& folder);

}  // namespace chepiao::app
