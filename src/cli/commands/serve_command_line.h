#pragma once

#include <filesystem>
#include <functional>

#include "server/settings/commands.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// `serve`, `settings` and `check`. What the chosen one does goes into `run`.
void add_serve(CLI::App&, serve_arguments&, std::function<int()>& run);

// After the command line was parsed, which comes first. (CLI11 reads such a file by itself for a
// whole program only, not for one of its commands.) Throws CLI::ParseError, also for a name that no
// setting has.
void read_settings(CLI::App&, std::filesystem::path const&);

// The settings of `serve` in a file, for another command. Throws likewise.
serve_arguments serve_settings_in(std::filesystem::path const&);

}  // namespace chepiao::app
