#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace chepiao::app {

// `chepiao files`, which manages quotas.toml and invoices.toml in a cluster's database. Sets `run`
// when it is chosen.
void add_files(CLI::App& app, std::function<int()>& run);

}  // namespace chepiao::app
