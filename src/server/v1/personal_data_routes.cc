#include "server/v1/personal_data_routes.h"

#include "server/common/json_body.h"
#include "server/v1/own_travellers.h"

namespace chepiao::api::v1 {

route_table personal_data_routes(personal_data_dependencies const& deps) {
  return {
      {"GET",
       "/api/v1/me/travellers",
       {.access = person_needs("listTravellers"), .priority = urgency::order_read},
       own_travellers{own_travellers::what::list, deps.accounts, deps.readers}},
      {"POST",
       "/api/v1/me/travellers",
       {.access = person_needs("addTraveller"), .priority = urgency::order_read},
       own_travellers{own_travellers::what::add, deps.accounts, deps.readers, deps.documents},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/me/travellers/{id}",
       {.access = person_needs("removeTraveller"), .priority = urgency::order_read},
       own_travellers{own_travellers::what::remove, deps.accounts, deps.readers}},
      {"GET",
       "/api/v1/me/data",
       {.access = person_needs("getPersonalData"), .priority = urgency::order_read},
       deps.data_export},
      {"GET",
       "/api/v1/me/phone",
       {.access = person_needs("getPhone"), .priority = urgency::order_read},
       own_phone{own_phone::what::tell, deps.accounts, deps.readers}},
      {"PUT",
       "/api/v1/me/phone",
       {.access = person_needs("setPhone"), .priority = urgency::order_read},
       own_phone{own_phone::what::set, deps.accounts, deps.readers},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/me/phone",
       {.access = person_needs("erasePhone"), .priority = urgency::order_read},
       own_phone{own_phone::what::erase, deps.accounts, deps.readers}},
      {"POST",
       "/api/v1/me/erasure",
       {.access = person_needs("eraseAccount"), .priority = urgency::order_read},
       deps.erasure,
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::v1
