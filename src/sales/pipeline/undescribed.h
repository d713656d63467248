#pragma once

#include <vector>

#include "platform/base/ids.h"
#include "platform/journal/journal.h"

namespace chepiao {

// The departures that release 0.1.0 opened or put on a waitlist, and that have no
// departure_described yet. In order of id. Reads the whole journal; throws corrupt_journal.
std::vector<departure_id> undescribed_departures(journal::log&);

}  // namespace chepiao
