#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/runtime/service_failures.h"
#include "server/middleware/route.h"

namespace chepiao::api::admin {

// The staff route that lists failed calls to payment and sign-on providers.
route_table failure_routes(timetable const&, service_failures const&);

}  // namespace chepiao::api::admin
