#pragma once

#include <string>
#include <string_view>

#include <CLI/CLI.hpp>

namespace chepiao::app {

// The option --encoding of a command that reads tables. It stores the standard name, and refuses
// one that is unknown. `tables` says in the help which files it applies to.
void add_encoding(CLI::App& command, std::string& encoding, std::string_view tables);

}  // namespace chepiao::app
