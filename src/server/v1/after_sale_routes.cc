#include "server/v1/after_sale_routes.h"

#include "server/common/json_body.h"

namespace chepiao::api::v1 {

route_table after_sale_routes(after_sale_dependencies const& deps) {
  return {
      {"POST",
       "/api/v1/orders/{id}/refund-quotes",
       {.access = needs("quoteRefund"), .priority = urgency::order_read},
       quote_refund{deps.limits, deps.accounts, deps.sales, deps.history},
       kBodyBytesMax},
      {"POST",
       "/api/v1/orders/{id}/change-quotes",
       {.access = needs("quoteChange"), .priority = urgency::order_read},
       quote_change{deps.schedule, deps.limits, deps.accounts, deps.sales, deps.history},
       kBodyBytesMax},
      {"POST",
       "/api/v1/orders/{id}/refunds",
       {.access = needs("refundTickets"), .priority = urgency::money},
       refund_tickets_endpoint{deps.accounts, deps.sales, deps.renderer, deps.history},
       kBodyBytesMax},
      {"POST",
       "/api/v1/orders/{id}/changes",
       {.access = needs("changeTickets"), .priority = urgency::money},
       change_tickets_endpoint{deps.schedule, deps.accounts, deps.sales, deps.time, deps.random,
                               deps.admission, deps.renderer, deps.history},
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::v1
