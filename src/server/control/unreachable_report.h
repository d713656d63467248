#pragma once

#include <span>
#include <string>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao::app {

class server;

// Lines for the command line about the bookings on these departures that get no message; none if
// all do. If they cannot be found, a line says so. The lines hold phone numbers, so they must not
// be logged. Blocks.
std::vector<std::string> unreachable_report(server&, std::span<departure_id const>);

}  // namespace chepiao::app
