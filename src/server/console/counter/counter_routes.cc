#include "server/console/counter/counter_routes.h"

#include <array>
#include <functional>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "back_office/counter/counter_services.h"
#include "server/common/json_body.h"
#include "server/console/counter/handlers.h"
#include "server/console/order_routes.h"

namespace chepiao::api::counter {
namespace {

// The parts of a response that the audit log keeps: ids and money, and no name or note.
std::string audit_summary(http::response const& response) {
  constexpr auto kPointers = std::to_array<std::string_view>(
      {"/order_id", "/status", "/total", "/order/order_id", "/order/status", "/order/refunded",
       "/cash_paid_out", "/shift_id", "/opening_float", "/expected", "/counted", "/difference"});
  auto error = boost::json::error_code{};
  auto const body = boost::json::parse(response.content(), error);
  auto out = boost::json::object{};
  for (auto const pointer : kPointers) {
    if (auto const* const found = body.find_pointer(pointer, error); found && !found->is_null()) {
      out[pointer.substr(pointer.rfind('/') + 1)] = *found;
    }
  }
  return boost::json::serialize(out);
}

class row_builder {
 public:
  using handler = handler_result (*)(dependencies const&, http::request const&);

  explicit row_builder(std::shared_ptr<dependencies const> deps) : deps_{std::move(deps)} {}

  route_row get(std::string_view path, std::string_view permission, handler handle) const {
    return row("GET", path, permission, urgency::order_read, {.mode = audit_mode::status_only},
               handle, deps_->services.pool);
  }
  route_row print(std::string_view path, std::string_view permission, handler handle) const {
    return row("GET", path, permission, urgency::order_read, {.mode = audit_mode::status_only},
               handle, deps_->printers);
  }
  route_row post(std::string_view path,
                 std::string_view permission,
                 urgency priority,
                 audit_rule audit,
                 handler handle) const {
    auto out =
        row("POST", path, permission, priority, std::move(audit), handle, deps_->services.pool);
    out.body_max = kBodyBytesMax;
    return out;
  }

 private:
  route_row row(char const* method,
                std::string_view path,
                std::string_view permission,
                urgency priority,
                audit_rule audit,
                handler handle,
                worker_pool& pool) const {
    return {method,
            fmt::format("/api/v1/admin{}", path),
            {.access = needs(permission), .priority = priority, .audit = std::move(audit)},
            [deps = deps_, handle, priority, &pool](http::request request, reply_to reply) {
              respond_from(pool, priority, std::move(reply),
                           [deps, handle, request = std::move(request)] {
                             return answer_of(handle(*deps, request));
                           });
            }};
  }

  std::shared_ptr<dependencies const> deps_;
};

}  // namespace

route_table counter_routes(dependencies deps) {
  using enum urgency;
  deps.renderer.names_are_masked = true;
  auto const rows = row_builder{std::make_shared<dependencies const>(deps)};
  auto const quote = audit_rule{.mode = audit_mode::status_only};
  auto const after_sale =
      audit_rule{.mode = audit_mode::status_only,
                 .snapshot = std::bind_front(admin::order_snapshot, std::ref(deps.sales)),
                 .summary = audit_summary};
  auto const personal = audit_rule{.mode = audit_mode::without_bodies, .summary = audit_summary};
  return {
      rows.post("/counter/orders", "createCounterOrder", hold, personal, create_sale),
      rows.post("/counter/orders/{id}/cancel", "cancelCounterOrder", money, after_sale,
                cancel_hold),
      rows.post("/orders/{id}/payments", "takeCash", money, after_sale, take_cash),
      rows.post("/counter/orders/{id}/refund-quotes", "quoteAnyRefund", order_read, quote,
                quote_refund),
      rows.post("/counter/orders/{id}/refunds", "refundAnyOrder", money, after_sale, refund_order),
      rows.post("/counter/orders/{id}/change-quotes", "quoteAnyChange", order_read, quote,
                quote_change),
      rows.post("/counter/orders/{id}/changes", "changeAnyOrder", money, after_sale, change_order),
      rows.post("/counter/orders/{id}/payouts", "payOutCash", money, after_sale, pay_out_cash),
      rows.get("/counter/orders/{id}/cash", "getOrderCash", get_order_cash),
      rows.print("/counter/orders/{id}/tickets.pdf", "printTickets", print_tickets),
      rows.get("/counter/shifts", "listOwnShifts", list_own_shifts),
      rows.get("/shifts", "listShifts", list_all_shifts),
      rows.post("/shifts", "openShift", money, personal, open_shift),
      rows.get("/shifts/{id}", "getShift", get_shift),
      rows.get("/shifts/{id}/movements", "listShiftMovements", list_shift_movements),
      rows.print("/shifts/{id}/report.pdf", "printShiftReport", print_shift_report),
      rows.post("/shifts/{id}/close", "closeShift", money, personal, close_own_shift),
      rows.post("/shifts/{id}/force-close", "closeAnyShift", money, personal, close_any_shift),
      rows.get("/cash-reconciliation", "getCashReconciliation", get_reconciliation),
  };
}

}  // namespace chepiao::api::counter
