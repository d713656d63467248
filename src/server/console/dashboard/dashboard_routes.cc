#include "server/console/dashboard/dashboard_routes.h"

#include <array>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/timetable.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "platform/text/json_text.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/common/caller.h"
#include "server/console/dashboard/dashboard_parts.h"
#include "server/console/dashboard/failed_payment_list.h"
#include "server/middleware/view_audit.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kDashboardPath = "/api/v1/admin/dashboard";
// Short, because the page asks again soon and says when it is behind.
constexpr auto kDashboardCatchUp = milliseconds{200};

struct dashboard_part {
  std::string_view name;
  std::string_view permission;  // of the list that the part sums up
  void (*append)(std::string&, dashboard_dependencies const&, instant);
};

constexpr auto kDashboardParts = std::to_array<dashboard_part>({
    {"sales", "getSalesReport", append_sales_part},
    {"departures", "listDepartures", append_departures_part},
    {"waitlist", "listDepartures", append_waitlist_part},
    {"unsellable", "listDrafts", append_unsellable_part},
    {"payments", "listFailedPayments", append_payments_part},
    {"refunds", "listPayouts", append_refunds_part},
    {"emails", "listLetters", append_emails_part},
    {"providers", "listServiceFailures", append_providers_part},
    {"health", "listJobs", append_health_part},
});

struct get_dashboard {
  dashboard_dependencies deps;
  std::shared_ptr<view_audit> views;

  void operator()(http::request const& request, reply_to reply) const {
    auto const viewer = account_of(deps.accounts, request);
    if (!viewer) {
      return reply->respond(refused(viewer.error()));
    }
    respond_from(deps.pool, urgency::order_read, std::move(reply),
                 [self = *this, viewer = *viewer, peer = request.peer] {
                   return private_json(200, self.render(viewer, peer));
                 });
  }

  std::string render(account_id viewer, std::string const& peer) const {
    auto const is_current = deps.reporting.catch_up(kDashboardCatchUp);
    auto const now = deps.time.now();
    auto out = fmt::format(R"({{"up_to_date":{},"as_of":)", json_bool(is_current));
    append_time(out, now, deps.catalog.schedule().operator_offset(now));
    auto shown = std::string{};
    for (auto const& part : kDashboardParts) {
      if (deps.accounts.access().may(viewer, permission_of(part.permission))) {
        out += fmt::format(R"(,"{}":)", part.name);
        part.append(out, deps, now);
        shown += fmt::format("{}{}", shown.empty() ? "" : ", ", part.name);
      }
    }
    views->record({.at = now,
                   .who = viewer,
                   .peer = peer,
                   .what = std::string{"GET "} + kDashboardPath,
                   .asked = {},
                   .status = 200,
                   .outcome = std::move(shown)});
    return out + '}';
  }
};

}  // namespace

route_table dashboard_routes(dashboard_dependencies const& deps) {
  return {
      {"GET",
       kDashboardPath,
       {.access = needs("getDashboard"),
        .priority = urgency::money,
        .audit = {audit_mode::by_handler}},
       get_dashboard{deps, std::make_shared<view_audit>(deps.audit_log)}},
      {"GET",
       "/api/v1/admin/failed-payments",
       {.access = needs("listFailedPayments"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only}},
       list_failed_payments{deps}},
  };
}

}  // namespace chepiao::api::admin
