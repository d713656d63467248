#pragma once

#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/command/command.h"
#include "sales/command/sale_limits.h"

namespace chepiao::api::v1 {

// The body of POST /waitlist, understood against the timetable.
struct waitlist_body {
  std::vector<wish_request> wishes;
  std::vector<traveller> travellers;
  waiting_limit until;
  bool added_trains = false;
  std::string meaning;  // canonical text without the people, for the digest
};

// Everything that can be refused without knowing what is sold. Refusals: those of a body,
// invalid_field, unknown_departure, unknown_station, unknown_class, not_served,
// too_many_passengers, too_many_wishes.
result<waitlist_body> read_waitlist_body(timetable const&,
                                         sale_limits const&,
                                         identity const&,
                                         http::request const&);

}  // namespace chepiao::api::v1
