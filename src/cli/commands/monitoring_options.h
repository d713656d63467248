#pragma once

#include "server/settings/monitoring_settings.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// Declares the options of `serve` for logs, traces and metrics.
void add_monitoring(CLI::App& command, monitoring_settings&);

}  // namespace chepiao::app
