#pragma once

#include <functional>

#include "cli/commands/catalog_commands.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// --dry-run, --comment and --on-conflict.
void add_activation_options(CLI::App& command, activation_arguments&);

// `catalog` and its subcommands. What the chosen one does goes into `run`, and how it prints into
// `print`.
void add_catalog(CLI::App&,
                 catalog_arguments&,
                 std::function<int()>& run,
                 import_arguments::output& print);

}  // namespace chepiao::app
