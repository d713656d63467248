#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// Sends a test message through one channel of the assistant's folder, and prints what the service
// said. Throws std::exception for settings that are no good.
int test_channel(std::filesystem::path const& folder, std::string const& name);

}  // namespace chepiao::app
