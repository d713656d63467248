#include "server/console/departures/departure_bookings.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/former_ids.h"
#include "back_office/order_index/departure_orders.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/reporting/reporting_store.h"
#include "contract/staff_orders.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/personal_data.h"
#include "notify/outbox/outbox.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_fields.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api::console {
namespace {

constexpr auto kUnreachableListedMax = std::size_t{500};
constexpr auto kBookingsExaminedMax = std::size_t{20'000};

// The tickets that the operator has refunded or moved, bit by bit.
ticket_mask disrupted_tickets(sql::connection& db, order_id order) {
  constexpr auto kEntriesMax = std::size_t{500};
  auto out = ticket_mask{};
  if (auto const indexed = find_indexed_order(db, order)) {
    for (auto const& each : timeline_of(db, indexed->number, kEntriesMax)) {
      if (each.cause == refund_cause::disruption) out |= each.tickets;
    }
  }
  return out;
}

result<std::vector<stored_order>> ticketed_orders_of(booking_sources const& from, departure_id id) {
  if (!from.index.catch_up()) return refuse(from.index.reason_for_lag());
  TRY(from.history.catch_up());
  return from.index.read([&](sql::connection& db) -> result<std::vector<stored_order>> {
    if (!find_board_departure(db, from.schedule, id)) {
      return refuse(refusal_code::unknown_departure, "id");
    }
    auto out = std::vector<stored_order>{};
    for (auto const& each : orders_of_departure(db, id)) {
      auto order = from.orders.find(each.order);
      if (order && was_ticketed(order->status)) out.push_back(*std::move(order));
    }
    return out;
  });
}

result<contract::UnreachableBookings> list_unreachable_bookings(
    request_context const& c, contract::DepartureList const& body) {
  auto departures = std::vector<departure_id>{};
  for (auto const& each : body.departure_ids) {
    auto const id = parse_departure_id(each);
    if (!id) {
      return refuse(refusal_code::invalid_field, path_in("departure_ids", departures.size()));
    }
    departures.push_back(*id);
  }
  return unreachable_bookings(booking_sources_of(c), departures);
}

}  // namespace

booking_sources booking_sources_of(request_context const& c) {
  return {c.schedule, c.reporting, order_history(c), c.orders, c.accounts, c.outbox};
}

result<std::vector<departure_booking>> bookings_of_departure(booking_sources const& from,
                                                             departure_id id) {
  auto const orders = TRY(ticketed_orders_of(from, id));
  // During a cancellation, the orders may show a refund whose cause the index does not have yet.
  if (!from.index.catch_up()) return refuse(from.index.reason_for_lag());
  // A ticket without a place keeps the old id when an import gives its departure a new one.
  auto const ids = from.index.read([&](sql::connection& db) { return ids_of_departure(db, id); });
  auto bookings = std::map<order_id, departure_booking>{};
  for (auto const& order : orders) {
    auto const read_disrupted = [&](sql::connection& db) {
      return disrupted_tickets(db, order.order);
    };
    auto const disrupted = order.refunded.any() ? from.index.read(read_disrupted) : ticket_mask{};
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      auto const& ticket = order.tickets[i];
      auto const& route = order.routes.at(i);
      auto const is_stranded = route.status.cancelled && disrupted.has(i);
      auto const is_on_it = std::ranges::find(ids, ticket.departure) != ids.end();
      if (!is_on_it || (order.refunded.has(i) && !is_stranded)) continue;
      bookings
          .try_emplace(order.booking,
                       departure_booking{order.booking, order.account, route.current()})
          .first->second.passengers.emplace(ticket.passenger, ticket.document);
    }
  }
  auto out = std::vector<departure_booking>{};
  for (auto& [booking, each] : bookings) {
    each.buyer = reach_of(from.accounts, from.box, each.account);
    out.push_back(std::move(each));
  }
  return out;
}

contract::UnreachableBooking unreachable_booking_json(identity const& accounts,
                                                      departure_booking const& each) {
  // Staff can also call a number that was only typed into a profile.
  auto const phone = accounts.personal().phone_of(each.account);
  return {.order_id = to_text(each.booking),
          .reference = to_text(reference_of(each.booking)),
          .departure_id = to_text(each.leg.departure),
          .passengers = each.passengers.size(),
          .phone = contract::unless_empty(phone.value_or("")),
          .reason = name_of(each.buyer.why_not)};
}

result<contract::UnreachableBookings> unreachable_bookings(
    booking_sources const& from, std::span<departure_id const> departures) {
  auto out = contract::UnreachableBookings{.bookings = {}, .truncated = false};
  auto examined = std::set<order_id>{};
  for (auto const id : departures) {
    auto found = bookings_of_departure(from, id);
    if (!found && found.error().code == refusal_code::unknown_departure) continue;
    for (auto const& each : TRY(std::move(found))) {
      if (!examined.insert(each.booking).second) continue;
      auto const is_listed = !each.buyer.is_reached();
      out.truncated = examined.size() > kBookingsExaminedMax ||
                      (is_listed && out.bookings.size() == kUnreachableListedMax);
      if (out.truncated) return out;
      if (is_listed) out.bookings.push_back(unreachable_booking_json(from.accounts, each));
    }
  }
  return out;
}

void add_unreachable_booking_endpoints(endpoint_table& table) {
  table.add<op::listUnreachableBookings>(list_unreachable_bookings);
}

}  // namespace chepiao::api::console
