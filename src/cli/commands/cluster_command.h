#pragma once

#include <functional>

#include "server/settings/cluster_settings.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// The flags with which `serve` joins a cluster.
void add_cluster_settings(CLI::App& serve, cluster_settings&);

// `chepiao cluster status`. Sets `run` when it is chosen.
void add_cluster(CLI::App& app, std::function<int()>& run);

}  // namespace chepiao::app
