#include "server/control/unreachable_report.h"

#include <exception>
#include <string_view>

#include <fmt/format.h>

#include "platform/base/failure.h"
#include "server/console/departures/departure_bookings.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

// A failure must not keep a departure from being cancelled.
result<api::contract::UnreachableBookings> find_unreachable(
    server& s, std::span<departure_id const> departures) {
  try {
    auto const version = s.catalog.current();
    return api::console::unreachable_bookings({.schedule = version->schedule(),
                                               .index = s.back_office.reporting.index,
                                               .history = {s.sales.writer, s.read_model.projection},
                                               .orders = *s.read_model.orders,
                                               .accounts = s.accounts.service,
                                               .box = s.notify.mail()},
                                              departures);
  } catch (std::exception const& e) {
    return refuse(report_failure("finding the bookings that cannot be reached", e));
  }
}

}  // namespace

std::vector<std::string> unreachable_report(server& s, std::span<departure_id const> departures) {
  auto const found = find_unreachable(s, departures);
  if (!found) {
    return {
        fmt::format("It is not known whether all passengers can be reached "
                    "(无法确定是否所有乘客都能收到通知): {}",
                    row_of(found.error().code).text_en)};
  }
  auto out = std::vector<std::string>{};
  if (!found->bookings.empty()) {
    out.emplace_back(
        "These bookings get no email or text; tell them yourself "
        "(以下订单收不到邮件或短信，请自行通知):");
  }
  for (auto const& each : found->bookings) {
    out.push_back(fmt::format("  {} on {}: {} ({})", std::string_view{each.reference},
                              std::string_view{each.departure_id},
                              each.phone ? std::string_view{*each.phone} : "no phone number",
                              std::string_view{each.reason}));
  }
  if (found->truncated) {
    out.emplace_back("Not all bookings that cannot be reached are listed (未列出全部订单)");
  }
  return out;
}

}  // namespace chepiao::app
