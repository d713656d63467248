#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "sales/booking/state/book.h"
#include "sales/command/reply.h"

namespace chepiao {

// A departure as staff sees it, without the boarding list. Refusal: unknown_departure.
result<departure_view> view_of_departure(book const&, timetable const&, departure_id);

}  // namespace chepiao
