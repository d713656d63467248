#pragma once

#include <string>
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

// Refusals: those of a body, invalid_field, unknown_class, too_many_passengers, age_does_not_fit,
// and unknown_station or ambiguous_station, for which `refused_place` is set to the text at fault.
result<watch_body> read_watch_body(timetable const&,
                                   sale_limits const&,
                                   identity const&,
                                   http::request const&,
                                   std::string& refused_place);

}  // namespace chepiao::api::v1
