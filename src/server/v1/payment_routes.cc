#include "server/v1/payment_routes.h"

#include "server/common/json_body.h"

namespace chepiao::api::v1 {

route_table payment_routes(payment_dependencies const& deps) {
  return {
      {"POST",
       "/api/v1/orders/{id}/payments",
       {.access = needs("payOrder"), .priority = urgency::money},
       pay_order_endpoint{deps.schedule, deps.accounts, deps.sales, deps.renderer, deps.history,
                          deps.payments, deps.signers},
       kBodyBytesMax},
      {"GET",
       "/api/v1/payments/{id}",
       {.access = needs("getPayment"), .priority = urgency::money},
       get_payment{deps.schedule, deps.accounts, deps.sales, deps.payments}},
      {"GET",
       "/api/v1/balance",
       {.access = needs("getBalance"), .priority = urgency::money},
       get_balance{deps.schedule, deps.accounts, deps.sales}},
      {"POST",
       "/api/v1/payment-notices/{name}",
       {.access = kPublic, .priority = urgency::money},
       take_notice{deps.sales, deps.payments},
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::v1
