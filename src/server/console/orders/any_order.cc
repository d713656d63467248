#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "contract/bookings.h"
#include "contract/staff_orders.h"
#include "identity/accounts/name_corrections.h"
#include "identity/accounts/personal_data.h"
#include "platform/base/order_reference.h"
#include "server/console/audit_snapshots.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/booking_json.h"

namespace chepiao::api::console {
namespace {

async_result<contract::rendered_json> get_any_order(request_context const& c) {
  auto const id = TRY(order_id_in_path(c));
  return find_order(c, id, std::nullopt).then([&c](order_view order) {
    return render_order(c, std::move(order), passenger_names::masked);
  });
}

result<contract::Booking> get_any_booking(request_context const& c) {
  auto const booking = TRY(booking_in_path(c, std::nullopt, counter_orders(c).channel()));
  return v1::booking_json(c, booking, passenger_names::masked);
}

result<contract::Passengers> get_unmasked_passengers(request_context const& c,
                                                     contract::GetPassengersQuery const& query) {
  auto const orders = TRY(orders_in_scope(c, query.scope));
  auto out = contract::Passengers{};
  auto const add = [&](std::string const& id, passenger_id passenger) {
    auto const who = c.accounts.personal().traveller_of(passenger);
    auto const document = who ? who->document : document_type::none;
    out.passengers.push_back({.ticket_id = id,
                              .name = who ? who->name : "",
                              .document_type = contract::only_if(document != document_type::none,
                                                                 api::text_of(document)),
                              .document_number = who ? who->document_number : ""});
  };
  for (auto const& order : orders) {
    if (order.card && order.card->terms.kind == product_kind::pass) {
      add(to_text(order.order), order.card->terms.holder);
    }
    auto index = std::uint8_t{0};
    for (auto const& each : order.tickets) {
      add(to_text(ticket_id{.order = order.order, .index = index++}),
          c.accounts.corrections().shown(each.passenger, order.booking()));
    }
  }
  return out;
}

}  // namespace

std::string order_snapshot(request_context const& c) {
  auto const id = order_id_in_path(c);
  if (!id) return "";
  auto const found = load_staff_order(c, *id);
  return found ? state_text(found->order) : "";
}

std::string booking_snapshot(request_context const& c) {
  auto const booking = booking_in_path(c, std::nullopt);
  if (!booking) return "";
  auto out = boost::json::object{};
  for (auto const& each : booking->orders) {
    out[to_text(reference_of(each.order))] = boost::json::parse(state_text(each));
  }
  return boost::json::serialize(out);
}

void add_any_order_endpoints(endpoint_table& table) {
  table.add<op::getAnyOrder>(get_any_order);
  table.add<op::getAnyBooking>(get_any_booking);
  table.add<op::getPassengers>(get_unmasked_passengers, {order_snapshot});
}

}  // namespace chepiao::api::console
