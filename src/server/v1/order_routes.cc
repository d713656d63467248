#include "server/v1/order_routes.h"

#include "server/common/json_body.h"

namespace chepiao::api::v1 {

route_table order_routes(order_dependencies const& deps) {
  return {
      {"POST",
       "/api/v1/orders",
       {.access = needs("createOrder"), .priority = urgency::hold, .rate_limit = errand::hold},
       create_order{deps.schedule, deps.limits, deps.accounts, deps.sales, deps.time, deps.random,
                    deps.admission, deps.renderer, deps.guesses},
       kBodyBytesMax},
      {"POST",
       "/api/v1/order-quotes",
       {.access = needs("quoteOrder"), .priority = urgency::hold, .rate_limit = errand::browse},
       quote_order{deps.schedule, deps.limits, deps.accounts, deps.sales, deps.time, deps.random,
                   deps.names, deps.guesses},
       kBodyBytesMax},
      {"POST",
       "/api/v1/waitlist",
       {.access = needs("joinWaitlist"), .priority = urgency::hold, .rate_limit = errand::hold},
       join_waitlist_endpoint{deps.schedule, deps.limits, deps.accounts, deps.sales, deps.time,
                              deps.random, deps.admission, deps.renderer},
       kBodyBytesMax},
      {"GET",
       "/api/v1/orders",
       {.access = needs("listOrders"), .priority = urgency::order_read},
       list_orders{deps.accounts, deps.history, deps.renderer.text}},
      {"GET",
       "/api/v1/notices",
       {.access = needs("listNotices"), .priority = urgency::order_read},
       list_notices{deps.accounts, deps.history}},
      {"GET",
       "/api/v1/statement",
       {.access = needs("getStatement"), .priority = urgency::order_read},
       get_statement{deps.schedule, deps.time, deps.accounts, deps.history}},
      {"GET",
       "/api/v1/orders/{id}",
       {.access = needs("getOrder"), .priority = urgency::order_read},
       get_order{deps.accounts, deps.sales, deps.renderer, deps.history}},
      {"POST",
       "/api/v1/orders/{id}/cancel",
       {.access = needs("cancelOrder"), .priority = urgency::money},
       cancel_order_endpoint{deps.accounts, deps.sales, deps.renderer, deps.history},
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::v1
