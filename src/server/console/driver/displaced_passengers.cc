#include "server/console/driver/displaced_passengers.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "back_office/counter/counter_services.h"
#include "back_office/order_index/departure_orders.h"
#include "back_office/order_notes/staff_commands.h"
#include "identity/accounts/identity.h"
#include "platform/base/order_reference.h"
#include "sales/command/expected_times.h"
#include "sales/journeys/leg_title.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/order_view.h"
#include "server/console/counter/tenders.h"
#include "server/contract/money.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::console {
namespace {

bool is_displaced(stored_order const& order, std::size_t index, departure_id id) {
  auto const& ticket = order.tickets[index];
  return ticket.departure == id &&
         (ticket.place == ticket_place::none || order.routes.at(index).status.cancelled);
}

// The passenger's first ride on another departure, through any number of exchanges.
std::optional<contract::OnwardRide> onward_ride_json(request_context const& c, ticket_id old) {
  auto const booking = c.orders.find_booking(old.order);
  if (!booking) return std::nullopt;
  auto const& was =
      std::ranges::find(booking->orders, old.order, &stored_order::order)->tickets.at(old.index);
  auto gone = std::set{old};
  for (auto const& order : booking->orders) {
    if (!was_ticketed(order.status) || !order.replaces ||
        std::ranges::none_of(ticket_ids_in(order.replaces->parts()),
                             [&](ticket_id id) { return gone.contains(id); })) {
      continue;
    }
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (order.tickets[i].document != was.document) continue;
      gone.insert({order.order, static_cast<std::uint8_t>(i)});
      if (order.refunded.has(i) || order.tickets[i].departure == was.departure) {
        continue;
      }
      auto const& route = order.routes.at(i);
      auto const& leg = route.current();
      return contract::OnwardRide{.service = leg_title(c.schedule, leg),
                                  .from = station_ref_json(leg.from.station),
                                  .departs_at = contract::timestamp::whole_seconds(
                                      expected_departure(route), leg.from.utc_offset)};
    }
  }
  return std::nullopt;
}

// A sale on board has one payment, but may be refunded in parts.
result<std::vector<contract::OnBoardRefund>> on_board_refunds_json(
    request_context const& c, std::vector<order_id> const& sales) {
  auto out = std::vector<contract::OnBoardRefund>{};
  // On a full disk no refund can be paid out, and the list of passengers must still be read.
  if (sales.empty() || c.sales.figures().storage_full) return out;
  auto const due = TRY(c.counter.payouts.due(sales, tender_scope::all));
  for (auto const id : sales) {
    auto const first = std::ranges::find(due, id, &payout_view::order);
    if (first == due.end()) continue;
    auto sum = minor_units{};
    for (auto const& each : due) {
      if (each.order == id) sum += each.amount;
    }
    auto const tender =
        c.sums.read([&](sql::connection& db) { return tender_taken_as(db, first->reference); });
    out.push_back({.order_id = to_text(id),
                   .reference = to_text(reference_of(id)),
                   .amount = contract::money(sum, first->money),
                   .tender = tender_json(tender)});
  }
  return out;
}

}  // namespace

result<void> add_displaced_passengers(request_context const& c,
                                      departure_id id,
                                      contract::DriverDeparture& out) {
  auto own_sales = std::vector<order_id>{};
  auto const entries =
      c.reporting.read([&](sql::connection& db) { return orders_of_departure(db, id); });
  auto orders = std::vector<std::pair<departure_order const*, stored_order>>{};
  auto replaced = ticket_set{};  // by a split, whose own tickets say what has become of the ride
  for (auto const& entry : entries) {
    auto order = c.orders.find(entry.order);
    if (!order || !was_ticketed(order->status)) continue;
    if (order->replaces && order->replaces->is_split && order->tickets.back().departure == id) {
      add_to(replaced, ticket_ids_in(order->replaces->parts()));
    }
    orders.emplace_back(&entry, *std::move(order));
  }
  for (auto const& [entry, order] : orders) {
    auto const listed = out.displaced.size();
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (!is_displaced(order, i, id) ||
          has_ticket(replaced, {order.order, static_cast<std::uint8_t>(i)})) {
        continue;
      }
      auto const is_live = !order.refunded.has(i);
      if (is_live && !order.routes.at(i).fee_free) continue;  // it is about to be settled
      // The first part of a split ride has the check-in.
      auto const is_checked_in = [&](std::size_t n) {
        return order.tickets[n].document == order.tickets[i].document &&
               order.tickets[n].departure == id && entry->checked_in.has(n);
      };
      auto const who = c.accounts.find(order.tickets[i].passenger, order.booking);
      auto const& leg = order.routes.at(i).current();
      out.displaced.push_back({.name = who ? who->name : "",
                               .reference = to_text(reference_of(order.booking)),
                               .from = station_ref_json(leg.from.station),
                               .to = station_ref_json(leg.to.station),
                               .checked_in = std::ranges::any_of(
                                   std::views::iota(std::size_t{0}, i + 1), is_checked_in),
                               .moved = order.changed.has(i),
                               .kept = contract::only_if(is_live, true)});
      if (!is_live) {
        out.displaced.back().moved_to =
            onward_ride_json(c, {order.order, static_cast<std::uint8_t>(i)});
      }
    }
    if (out.displaced.size() > listed && has_staff_command(c.records, entry->order, c.caller)) {
      own_sales.push_back(entry->order);
    }
  }
  out.refunds_due = TRY(on_board_refunds_json(c, own_sales));
  return {};
}

}  // namespace chepiao::api::console
