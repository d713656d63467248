#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// Sends a line to the server that runs in the folder, prints its answer, and returns the exit code.
// Throws std::runtime_error if none runs or it refuses.
int print_server_answer(std::filesystem::path const& data_folder, std::string const& line);

}  // namespace chepiao::app
