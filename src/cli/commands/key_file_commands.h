#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace chepiao::app {

// `chepiao keys create` and `keys add`, which write a cluster's key file. Sets `run` when one is
// chosen.
void add_key_file_commands(CLI::App& keys, std::function<int()>& run);

}  // namespace chepiao::app
