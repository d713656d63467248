#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace chepiao::api {

// What is wrong with the agencies' journal in a folder that nobody works in: a row that does not
// fit the one before it, an event that cannot have happened, or money that does not add up. Nothing
// when all is well, or there is none. Reads all of it.
std::optional<std::string> flaw_of_agencies(std::filesystem::path const& data_folder);

}  // namespace chepiao::api
