#include "server/console/finance_routes.h"

#include "server/common/json_body.h"

namespace chepiao::api::admin {

route_table finance_routes(finance_dependencies const& deps) {
  return {
      {"GET",
       "/api/v1/admin/balances/{name}",
       {.access = needs("getAnyBalance"), .priority = urgency::money},
       get_any_balance{deps.schedule, deps.accounts, deps.sales, deps.readers}},
      {"PUT",
       "/api/v1/admin/balances/{name}",
       {.access = needs("setBalance"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       set_balance{deps.schedule, deps.accounts, deps.sales, deps.signers},
       kBodyBytesMax},
      {"GET",
       "/api/v1/admin/payouts",
       {.access = needs("listPayouts"), .priority = urgency::money},
       list_payouts{deps.schedule, deps.sales, deps.payments, deps.history}},
      {"POST",
       "/api/v1/admin/payouts/{id}/retry",
       {.access = needs("retryPayout"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       retry_payout{deps.sales, deps.payments}},
      {"POST",
       "/api/v1/admin/payouts/{id}/settle",
       {.access = needs("settlePayout"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       settle_by_hand{deps.accounts, deps.sales, deps.payments},
       kBodyBytesMax},
      {"GET",
       "/api/v1/admin/closed-days",
       {.access = needs("getClosedDays"), .priority = urgency::money},
       get_closed_days{get_closed_days::form::json, deps.history}},
      {"GET",
       "/api/v1/admin/closed-days.csv",
       {.access = needs("getClosedDaysCsv"), .priority = urgency::money},
       get_closed_days{get_closed_days::form::csv, deps.history}},
  };
}

}  // namespace chepiao::api::admin
