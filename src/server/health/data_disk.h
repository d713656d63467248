#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

// The state of the data folder's disk and files.

namespace chepiao::health {

// Nothing if it cannot be read.
std::optional<std::filesystem::space_info> disk_space(std::filesystem::path const& data_folder);

// The files in which this process has met damage, relative to the folder.
std::vector<std::string> damaged_stores(std::filesystem::path const& data_folder);

}  // namespace chepiao::health
