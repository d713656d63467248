#pragma once

#include "catalog/timetable/timetable.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/order_letters.h"
#include "retail/watch/watchman.h"

namespace chepiao {

// There are seats, and nothing was ordered: for the owner of a watch job that only tells.
outbound::letter letter_about(timetable const&,
                              watch_find const&,
                              recipient const&,
                              std::string const& site);
outbound::letter_kind letter_kind_of(watch_failure const&);
// The message to the owner of a job that cannot succeed, or not for now.
outbound::letter letter_about(timetable const&,
                              watch_failure const&,
                              recipient const&,
                              std::string const& site);

}  // namespace chepiao
