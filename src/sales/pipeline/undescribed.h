#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/ids.h"
#include "platform/journal/journal.h"

namespace chepiao {

// The departures that release 0.1.0 opened or put on a waitlist, and that have no
// departure_described yet. In order of id. Reads the journal after `after_seq`; throws
// corrupt_journal.
std::vector<departure_id> undescribed_departures(journal::log&, std::uint64_t after_seq);

}  // namespace chepiao
