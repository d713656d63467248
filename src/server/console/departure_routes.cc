#include "server/console/departure_routes.h"

#include <functional>

#include "server/common/json_body.h"

namespace chepiao::api::admin {

route_table departure_routes(departure_dependencies const& deps) {
  auto const run = get_run{deps.schedule, deps.names, deps.sales};
  auto const audit =
      audit_rule{audit_mode::with_response, std::bind_front(departure_snapshot, run)};
  auto const on_the_day = [&](std::string const& name, std::string_view permission,
                              day_operation operation) {
    return route_row{"POST",
                     "/api/v1/admin/departures/{id}/" + name,
                     {.access = needs(permission), .priority = urgency::money, .audit = audit},
                     operate_run{operation, run},
                     kBodyBytesMax};
  };
  return {
      {"GET",
       "/api/v1/admin/departures/{id}",
       {.access = needs("getRun"), .priority = urgency::money},
       run},
      {"POST",
       "/api/v1/admin/departures/{id}/cancel",
       {.access = needs("cancelRun"), .priority = urgency::money, .audit = audit},
       change_run{change_run::how::cancel, run},
       kBodyBytesMax},
      {"POST",
       "/api/v1/admin/departures/{id}/shorten",
       {.access = needs("shortenRun"), .priority = urgency::money, .audit = audit},
       change_run{change_run::how::shorten, run},
       kBodyBytesMax},
      {"POST",
       "/api/v1/admin/departures/{id}/restock",
       {.access = needs("restockRun"), .priority = urgency::money, .audit = audit},
       change_run{change_run::how::restock, run},
       kBodyBytesMax},
      on_the_day("delay", "delayRun", day_operation::delay),
      on_the_day("platform", "setPlatform", day_operation::platform),
      on_the_day("block", "blockSeats", day_operation::block),
      on_the_day("release", "releaseSeats", day_operation::release),
      on_the_day("close", "closeRunSales", day_operation::close),
      on_the_day("open", "openRunSales", day_operation::open),
      {"GET",
       "/api/v1/admin/departures/{id}/boarding",
       {.access = needs("getBoarding"), .priority = urgency::money},
       get_boarding{run, deps.readers}},
      // Not audited: check-ins are in the journal, and too many for the audit log.
      {"POST",
       "/api/v1/checkins",
       {.access = needs("checkIn"), .priority = urgency::money},
       check_ticket_in{deps.names, deps.accounts, deps.sales, deps.ticket_signer, deps.rail_signer,
                       deps.history},
       kBodyBytesMax},
      {"GET",
       "/api/v1/admin/formations",
       {.access = needs("listFormations"), .priority = urgency::money},
       get_formations{deps.schedule}},
  };
}

}  // namespace chepiao::api::admin
