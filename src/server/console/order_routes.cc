#include "server/console/order_routes.h"

#include <functional>

#include "server/common/json_body.h"

namespace chepiao::api::admin {

route_table order_routes(identity& accounts,
                         pipeline& sales,
                         v1::order_teller const& renderer,
                         v1::past_orders const& history) {
  auto masked = renderer;
  masked.text.names_are_masked = true;
  auto const audit =
      audit_rule{audit_mode::status_only, std::bind_front(order_snapshot, std::ref(sales))};
  return {
      {"GET",
       "/api/v1/admin/orders/{id}",
       {.access = needs("getAnyOrder"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only}},
       get_any_order{sales, masked, history}},
      {"GET",
       "/api/v1/admin/orders/{id}/passengers",
       {.access = needs("getPassengers"), .priority = urgency::money, .audit = audit},
       get_passengers{accounts, history}},
      {"POST",
       "/api/v1/admin/orders/{id}/refunds",
       {.access = needs("waiveFee"), .priority = urgency::money, .audit = audit},
       waive_fee{accounts, sales, masked},
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::admin
