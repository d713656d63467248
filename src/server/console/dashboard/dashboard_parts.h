#pragma once

#include <string>

#include "platform/base/instant.h"
#include "server/console/dashboard/dashboard_routes.h"

// The parts of the dashboard. Each appends one JSON value, and may block and throw. None has a cost
// that grows with the number of orders.

namespace chepiao::api::admin {

void append_sales_part(std::string&, dashboard_dependencies const&, instant now);
void append_departures_part(std::string&, dashboard_dependencies const&, instant now);
void append_waitlist_part(std::string&, dashboard_dependencies const&, instant now);
void append_unsellable_part(std::string&, dashboard_dependencies const&, instant now);
void append_payments_part(std::string&, dashboard_dependencies const&, instant now);
void append_refunds_part(std::string&, dashboard_dependencies const&, instant now);
void append_emails_part(std::string&, dashboard_dependencies const&, instant now);
void append_providers_part(std::string&, dashboard_dependencies const&, instant now);
void append_health_part(std::string&, dashboard_dependencies const&, instant now);

}  // namespace chepiao::api::admin
