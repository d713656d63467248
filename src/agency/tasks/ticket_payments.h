#pragma once

#include <optional>

#include "agency/dispatch/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// When the tickets of the booking that a task is about were last paid for with another one. The
// engine forgets tasks after some days, the books do not; after half a year a booking's name may
// stand for another one. Nothing for tasks that issue no tickets.
std::optional<instant> tickets_paid_at(sql::connection&, agency::task_id, instant now);

}  // namespace chepiao::bureau
