#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "planning/catalog_versions/catalog_overrides.h"
#include "server/settings/commands.h"

namespace chepiao::app {

// The selling flags that were given, the tables that flags name, and quotas.toml and invoices.toml
// in the data folder. The tables are checked against the timetable. Throws what reading them
// throws.
catalog_overrides overrides_of(std::filesystem::path const& data_folder,
                               timetable const&,
                               serve_arguments const&);

// The parts that files in the data folder override, as in catalog_overrides::names().
std::vector<std::string> overridden_by_files(std::filesystem::path const& data_folder);

}  // namespace chepiao::app
