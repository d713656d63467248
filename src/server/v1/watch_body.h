#pragma once

#include <vector>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "retail/watch/watch_job.h"
#include "sales/command/sale_limits.h"

namespace chepiao::api::v1 {

// The body of POST /watch-jobs; the wish is without passengers, who have no ids yet.
struct watch_body {
  watch_wish wish;
  std::vector<traveller> travellers;
};

// Refusals: those of a body, invalid_field, unknown_station, unknown_class, too_many_passengers.
result<watch_body> read_watch_body(timetable const&,
                                   sale_limits const&,
                                   identity const&,
                                   http::request const&);

}  // namespace chepiao::api::v1
