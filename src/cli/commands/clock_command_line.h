#pragma once

#include <functional>

#include <CLI/App.hpp>

namespace chepiao::app {

// `chepiao clock` and `chepiao clock confirm`, which ask a running server.
void add_clock(CLI::App&, std::function<int()>& run);

}  // namespace chepiao::app
