#pragma once

#include "server/health/check.h"

namespace chepiao::app {

class server;

// The one list of health checks, in the dashboard's order. They run between the server's start and
// its stop.
health::check_list health_checks(server&);

}  // namespace chepiao::app
