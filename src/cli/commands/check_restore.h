#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "platform/base/instant.h"

namespace CLI {
class App;
}

// The question to the payment providers about what restored data lacks: a step of `restore`, and
// the subcommand `check-restore`.

namespace chepiao::app {

// Where the providers' settings are. With neither, those of the console are used.
struct provider_arguments {
  std::filesystem::path config;    // of `serve`
  std::filesystem::path payments;  // it takes precedence
};

void add_provider_options(CLI::App& command, provider_arguments&);
void add_check_restore(CLI::App&, std::function<int()>& run);

// Asks the providers about a restored folder that is not in use, and returns the text for its
// report. Throws if their settings or the folder cannot be read, but not for a provider's failure.
std::string ask_providers(std::filesystem::path const& data_folder,
                          provider_arguments const&,
                          milliseconds timeout);

}  // namespace chepiao::app
