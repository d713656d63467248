#include "server/console/access_routes.h"

#include <functional>

#include "server/common/json_body.h"

namespace chepiao::api::admin {

route_table access_routes(timetable const& schedule,
                          identity& accounts,
                          worker_pool& readers,
                          membership_lookup membership_of) {
  auto const audit_role =
      audit_rule{audit_mode::with_response, std::bind_front(seen_role, std::cref(accounts))};
  auto const audit_grant =
      audit_rule{audit_mode::with_response,
                 std::bind_front(seen_grant, std::cref(schedule), std::cref(accounts))};
  auto const audit_client =
      audit_rule{audit_mode::status_only,
                 std::bind_front(seen_client, std::cref(schedule), std::cref(accounts))};
  return {
      {"GET",
       "/api/v1/admin/roles",
       {.access = needs("listRoles"), .priority = urgency::money},
       list_roles{accounts}},
      {"PUT",
       "/api/v1/admin/roles/{name}",
       {.access = needs("putRole"), .priority = urgency::money, .audit = audit_role},
       edit_role{accounts},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/admin/roles/{name}",
       {.access = needs("deleteRole"), .priority = urgency::money, .audit = audit_role},
       remove_role{accounts}},
      {"GET",
       "/api/v1/admin/grants",
       {.access = needs("listGrants"), .priority = urgency::money},
       list_grants{schedule, accounts, readers}},
      {"PUT",
       "/api/v1/admin/grants",
       {.access = needs("giveRole"), .priority = urgency::money, .audit = audit_grant},
       grant_role{schedule, accounts, readers, std::move(membership_of)},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/admin/grants/{id}",
       {.access = needs("takeRole"), .priority = urgency::money, .audit = audit_grant},
       revoke_grant{accounts}},
      {"GET",
       "/api/v1/admin/clients",
       {.access = needs("listClients"), .priority = urgency::money},
       list_clients{schedule, accounts}},
      {"PUT",
       "/api/v1/admin/clients/{name}",
       {.access = needs("putClient"), .priority = urgency::money, .audit = audit_client},
       put_client{accounts},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/admin/clients/{name}",
       {.access = needs("deleteClient"), .priority = urgency::money, .audit = audit_client},
       remove_client{accounts}},
  };
}

}  // namespace chepiao::api::admin
