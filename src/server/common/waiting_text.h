#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "sales/command/reply.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// What an order waits for, as JSON: schema Waiting of openapi/chepiao.json. Requires
// order.waits_for.
void append_waiting(std::string&, timetable const&, wire_names const&, order_view const& order);

// Offset from UTC of the clock where the wish is boarded; 0 if its leg is unknown.
seconds offset_at(timetable const&, waiting_wish const&, instant);

}  // namespace chepiao::api
