#pragma once

#include <functional>
#include <string>

namespace chepiao::app {

class server;

// The work of the `retention` job on this server's stores. Runs between its start and its stop.
std::function<std::string()> retention_work(server&);

}  // namespace chepiao::app
