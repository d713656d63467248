#pragma once

#include <string>

#include "server/wiring/server.h"

namespace chepiao::app {

// Does what an operator asks for on the server's own machine (operations.h, or "backup FOLDER"),
// and answers likewise. What changes something stands in the logbook, with how things were before
// and after it. Throws std::exception when the logbook cannot be written before it: nothing was
// done then.
std::string obey(server&, std::string const& line);

}  // namespace chepiao::app
