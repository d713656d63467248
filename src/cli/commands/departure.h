#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace chepiao::app {

// Adds delay, platform, block, release, close and open to `chepiao departure`. The one that is
// chosen sets `run`.
void add_day_operations(CLI::App& departure, std::function<int()>& run);

}  // namespace chepiao::app
