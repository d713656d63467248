#pragma once

#include "catalog/timetable/timetable.h"
#include "sales/command/reply.h"

namespace chepiao {
struct earlier_tax;
}

namespace chepiao::api {

// The order with its tax: as it is, unless it is from before tax was recorded with the sale.
order_view with_earlier_tax(order_view, earlier_tax const&, timetable const&);

}  // namespace chepiao::api
