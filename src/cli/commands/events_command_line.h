#pragma once

#include <functional>

#include <CLI/App.hpp>

#include "server/settings/event_settings.h"

namespace chepiao::app {

// The --kafka* and --webhooks options of `serve` and `check`.
void add_event_settings(CLI::App& command, event_settings&);

// `chepiao events` and `chepiao events replay`, which ask a running server.
void add_events(CLI::App&, std::function<int()>& run);

}  // namespace chepiao::app
