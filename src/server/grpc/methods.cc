#include "server/grpc/methods.h"

#include <array>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/base/check.h"
#include "platform/http_server/target.h"
#include "platform/text/form.h"
#include "server/grpc/json_mapping.h"

namespace chepiao::api::rpc {
namespace {

struct binding {
  std::string_view name;
  std::string_view verb;
  std::string_view pattern;
};

constexpr auto kBindings = std::to_array<binding>({
    {"Inventory.Availability", "GET", "/api/v1/journeys"},
    {"Inventory.TryHold", "POST", "/api/v1/orders"},
    {"Inventory.Release", "POST", "/api/v1/orders/{id}/cancel"},
    {"Inventory.Confirm", "POST", "/api/v1/orders/{id}/payments"},
    {"Inventory.ListProducts", "GET", "/api/v1/products"},
    {"Inventory.ListExtras", "GET", "/api/v1/departures/{id}/extras"},
    {"Inventory.ListPassengerTypes", "GET", "/api/v1/settings"},
    {"SeatAllocator.Allocate", "POST", "/api/v1/orders"},
    {"SeatAllocator.GetSeatMap", "GET", "/api/v1/departures/{id}/seats"},
    {"Orders.QuoteOrder", "POST", "/api/v1/order-quotes"},
    {"Orders.CreateOrder", "POST", "/api/v1/orders"},
    {"Orders.GetOrder", "GET", "/api/v1/orders/{id}"},
    {"Orders.ListOrders", "GET", "/api/v1/orders"},
    {"Orders.PayOrder", "POST", "/api/v1/orders/{id}/payments"},
    {"Orders.GetPayment", "GET", "/api/v1/payments/{id}"},
    {"Orders.CancelOrder", "POST", "/api/v1/orders/{id}/cancel"},
    {"Orders.QuoteRefund", "POST", "/api/v1/orders/{id}/refund-quotes"},
    {"Orders.RefundTickets", "POST", "/api/v1/orders/{id}/refunds"},
    {"Orders.QuoteChange", "POST", "/api/v1/orders/{id}/change-quotes"},
    {"Orders.ChangeTickets", "POST", "/api/v1/orders/{id}/changes"},
    {"Orders.QuoteExtras", "POST", "/api/v1/orders/{id}/extras-quotes"},
    {"Orders.ChangeExtras", "POST", "/api/v1/orders/{id}/extras"},
    {"Orders.OrderCard", "POST", "/api/v1/card-orders"},
    {"Orders.ListPasses", "GET", "/api/v1/passes"},
    {"Orders.RedeemVoucher", "POST", "/api/v1/orders/{id}/vouchers"},
    {"Orders.GetOrderVoucher", "GET", "/api/v1/orders/{id}/voucher"},
    {"Orders.CheckVoucher", "POST", "/api/v1/voucher-checks"},
    {"Bookings.GetBooking", "GET", "/api/v1/bookings/{id}"},
    {"Bookings.ListBookings", "GET", "/api/v1/bookings"},
    {"Bookings.ListAlternatives", "GET", "/api/v1/bookings/{id}/journeys/{id}/alternatives"},
    {"Bookings.QuoteBookingRefund", "POST", "/api/v1/bookings/{id}/refund-quotes"},
    {"Bookings.RefundBooking", "POST", "/api/v1/bookings/{id}/refunds"},
    {"Bookings.QuoteBookingChange", "POST", "/api/v1/bookings/{id}/change-quotes"},
    {"Bookings.ChangeBooking", "POST", "/api/v1/bookings/{id}/changes"},
    {"Bookings.GetCompensation", "GET", "/api/v1/bookings/{id}/compensation"},
    {"Bookings.ClaimCompensation", "PUT", "/api/v1/bookings/{id}/compensation"},
    {"Sessions.SignIn", "POST", "/api/v1/sessions"},
    {"Sessions.Refresh", "POST", "/api/v1/sessions/refresh"},
    {"Sessions.SignOut", "DELETE", "/api/v1/sessions"},
});

// Moves the ids from `members` into the path. The HTTP server's own parser checks each, so no id
// can lead to another route or put a control character before a handler.
result<std::string> path_of(method const& called, boost::json::object& members) {
  constexpr auto kPlaceholder = std::string_view{"/{id}"};
  auto path = std::string{};
  auto rest = called.pattern;
  for (auto field = 0; rest.contains(kPlaceholder); ++field) {
    auto const& name = member_name(*called.descriptor->input_type()->field(field));
    auto const* const id = members.if_contains(name);
    if (id == nullptr) {
      return refuse(refusal_code::invalid_field, name);
    }
    auto const segment = http::parse_target("/" + escaped(id->as_string()));
    if (!segment) {
      return refuse(refusal_code::invalid_field, name);
    }
    members.erase(name);
    auto const at = rest.find(kPlaceholder);
    path.append(rest.substr(0, at)).append(segment->path);
    rest.remove_prefix(at + kPlaceholder.size());
  }
  return path.append(rest);
}

result<metadata> query_of(boost::json::object const& members) {
  auto out = metadata{};
  for (auto const& member : members) {
    auto const name = std::string{member.key()};
    auto const& value = member.value();
    auto const text =
        value.is_string() ? std::string{value.get_string()} : boost::json::serialize(value);
    if (!http::parse_form(escaped(text))) {
      return refuse(refusal_code::invalid_field, name);
    }
    out.emplace_back(name, text);
  }
  return out;
}

}  // namespace

method_table::method_table(schema const& types, std::vector<http::route> routes)
    : types_{types}, routes_{std::move(routes)} {
  for (auto const& each : kBindings) {
    auto const* const found =
        types.pool().FindMethodByName(fmt::format("chepiao.v1.{}", each.name));
    CHECK(found != nullptr);
    methods_.emplace(fmt::format("/{}/{}", found->service()->full_name(), found->name()),
                     method{.descriptor = found, .verb = each.verb, .pattern = each.pattern});
  }
}

method const* method_table::find(std::string_view path) const {
  auto const found = methods_.find(path);
  return found == methods_.end() ? nullptr : &found->second;
}

result<routed_request> method_table::route(method const& called,
                                           std::string const& message,
                                           metadata entries,
                                           std::string peer) const {
  auto const parsed = types_.parse(called.descriptor->input_type(), message);
  if (!parsed) {
    return refuse(refusal_code::bad_framing);
  }
  auto members = TRY(to_json(*parsed));
  auto request = http::request{};
  request.method = called.verb;
  request.path = TRY(path_of(called, members));
  request.headers = TRY(request_headers(std::move(entries)));
  request.peer = std::move(peer);
  if (called.verb == "POST" || called.verb == "PUT") {
    request.headers.emplace_back("content-type", "application/json");
    request.body = boost::json::serialize(members);
  } else {
    request.query = TRY(query_of(members));
  }
  return admit(std::move(request));
}

result<routed_request> method_table::readiness() const {
  auto request = http::request{};
  request.method = "GET";
  request.path = "/readyz";
  request.peer = "127.0.0.1";
  return admit(std::move(request));
}

result<routed_request> method_table::admit(http::request request) const {
  auto outcome = routes_.find(request.method, request.path);
  auto* const match = std::get_if<http::router::match>(&outcome);
  if (match == nullptr) {
    return refuse(refusal_code::not_found);
  }
  request.captures = std::move(match->captures);
  auto const& found = *match->found;
  if (request.body.size() > found.body_max) {
    return refuse(refusal_code::body_too_large);
  }
  return routed_request{.route = &found, .request = std::move(request)};
}

}  // namespace chepiao::api::rpc
