#pragma once

#include <filesystem>

namespace CLI {
class App;
}

namespace chepiao::app {

// Applies a `--config` file to the options of a command that the command line left unset. Throws
// CLI::ParseError for a file that cannot be decoded, and for a setting that is unknown, invalid or
// given twice.
void apply_config_file(CLI::App& command, std::filesystem::path const&);

}  // namespace chepiao::app
