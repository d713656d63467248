#include "server/console/orders/order_console_routes.h"

#include <memory>
#include <utility>

#include "server/common/json_body.h"
#include "server/console/orders/order_console.h"
#include "server/console/orders/staff_order_text.h"

namespace chepiao::api::admin {

route_table order_console_routes(order_console_dependencies dependencies) {
  using namespace order_console;
  auto const with = std::make_shared<context>(std::move(dependencies));
  auto const pooled = [&](auto* handle) -> http::handler {
    return [with, handle](http::request&& request, reply_to reply) {
      respond_from(with->history.readers, urgency::order_read, std::move(reply),
                   [with, handle, request = std::move(request)] {
                     return answer_of(handle(*with, request));
                   });
    };
  };
  auto const policy = [](std::string_view permission,
                         audit_rule audit = {audit_mode::without_bodies}) {
    return route_policy{
        .access = needs(permission), .priority = urgency::order_read, .audit = std::move(audit)};
  };
  auto const names_orders =
      audit_rule{.mode = audit_mode::without_bodies, .summary = references_shown};
  return {
      {"POST", "/api/v1/admin/order-searches", policy("searchOrders", names_orders), pooled(search),
       kBodyBytesMax},
      {"POST", "/api/v1/admin/train-searches", policy("searchTrains"), pooled(search_trains),
       kBodyBytesMax},
      {"GET", "/api/v1/admin/orders", policy("listAnyOrders", names_orders), pooled(list)},
      {"GET", "/api/v1/admin/orders/{id}/timeline", policy("getOrderTimeline"), pooled(timeline)},
      {"GET", "/api/v1/admin/orders/{id}/notes", policy("listOrderNotes"), pooled(list_notes)},
      {"POST", "/api/v1/admin/orders/{id}/notes", policy("addOrderNote"), pooled(add_note),
       kBodyBytesMax},
      {"DELETE", "/api/v1/admin/orders/{id}/notes/{n}", policy("deleteOrderNote"),
       pooled(delete_note)},
      {"POST", "/api/v1/admin/orders/{id}/confirmations", policy("resendConfirmation"),
       pooled(resend_confirmation)},
  };
}

}  // namespace chepiao::api::admin
