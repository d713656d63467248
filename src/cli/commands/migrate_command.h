#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace chepiao::app {

// `chepiao migrate`. Sets `run` when it is chosen.
void add_migrate(CLI::App& app, std::function<int()>& run);

}  // namespace chepiao::app
