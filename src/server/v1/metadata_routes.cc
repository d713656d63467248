#include "server/v1/metadata_routes.h"

namespace chepiao::api::v1 {

route_table metadata_routes(metadata_dependencies const& deps) {
  return {
      {"GET",
       "/api/v1/settings",
       {.access = kPublic},
       synchronous(get_settings{deps.schedule, deps.prices, deps.limits, deps.facts, deps.payments,
                                deps.names, deps.time})},
      {"GET",
       "/api/v1/stations",
       {.access = kPublic},
       synchronous(find_stations_endpoint{deps.schedule})},
  };
}

}  // namespace chepiao::api::v1
