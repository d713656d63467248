#include "server/v1/search_routes.h"

#include "server/v1/lowest_fares.h"

namespace chepiao::api::v1 {

route_table search_routes(search_dependencies const& deps) {
  auto const planning =
      plan_journeys{deps.schedule, deps.prices, deps.limits,   deps.names, deps.sales,
                    deps.time,     deps.plan,   deps.planners, deps.quotas};
  return {
      {"GET",
       "/api/v1/journeys",
       {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
       search_journeys{{deps.schedule, deps.prices, deps.limits, deps.names, deps.sales, deps.time,
                        deps.searches, deps.quotas},
                       planning}},
      {"GET",
       "/api/v1/lowest-fares",
       {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
       get_lowest_fares{planning, deps.searches}},
      {"GET",
       "/api/v1/departures/{id}",
       {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
       synchronous(get_departure{deps.schedule, deps.prices, deps.limits, deps.names, deps.sales,
                                 deps.time})},
      {"GET",
       "/api/v1/departures/{id}/seats",
       {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
       get_seats{deps.schedule, deps.names, deps.sales, deps.readers}},
      {"GET",
       "/api/v1/departures/{id}/availability",
       {.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse},
       watch_availability{deps.schedule, deps.limits, deps.names, deps.sales, deps.live,
                          deps.quotas, deps.time}},
  };
}

}  // namespace chepiao::api::v1
