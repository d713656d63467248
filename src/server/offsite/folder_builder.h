#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "server/offsite/repository.h"

namespace chepiao::app::offsite {

// Writes a base and changes of its run into a folder that has none of their files. Durable when it
// returns. Throws bad_object, and what the repository and the journal throw.
void build_folder(repository const&,
                  std::vector<std::string> const& base_and_changes,
                  std::set<std::string> const& omitted_files,
                  std::filesystem::path const&);

}  // namespace chepiao::app::offsite
