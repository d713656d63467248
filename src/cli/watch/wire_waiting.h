#pragma once

#include <string>
#include <vector>

#include "cli/watch/wire_order.h"

namespace chepiao::upstream {

// Joins the waitlist of a train that is sold out; the number of the place in it.
or_trouble<std::string> join_waitlist(wire_session&, order_wish const&, patience&);
struct waitlist_request {
  std::string number;
  std::vector<own_ride> choices;  // it gets one of them at most
  std::vector<own_passenger> passengers;
};
// The account's open requests for trains until `last_day`. One that is not paid for may be missing.
or_trouble<std::vector<waitlist_request>> waitlist_requests(wire_session&,
                                                            service_day today,
                                                            service_day last_day,
                                                            patience&);
or_trouble<void> leave_waitlist(wire_session&, std::string const& number, patience&);

}  // namespace chepiao::upstream
