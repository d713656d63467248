#pragma once

#include <string>
#include <vector>

#include "cli/watch/wire_order.h"

namespace chepiao::upstream {

// Joins the waitlist of a train that is sold out; the number of the place in it.
or_trouble<std::string> join_waitlist(wire_session&, order_wish const&, patience&);
// Those where the account waits for trains of these days. A place that is not paid for may be
// missing.
or_trouble<std::vector<std::string>> places_in_line(wire_session&,
                                                    service_day from,
                                                    service_day to,
                                                    patience&);
or_trouble<void> leave_waitlist(wire_session&, std::string const& number, patience&);

}  // namespace chepiao::upstream
