#include "server/console/driver/displaced_passengers.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "back_office/counter/counter_services.h"
#include "back_office/order_index/departure_orders.h"
#include "back_office/order_notes/staff_commands.h"
#include "identity/accounts/identity.h"
#include "platform/base/order_reference.h"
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
  for (auto const& entry : entries) {
    auto const order = c.orders.find(entry.order);
    if (!order || !was_ticketed(order->status)) continue;
    auto const listed = out.displaced.size();
    for (auto i = std::size_t{0}; i < order->tickets.size(); ++i) {
      if ((order->refunded >> i & 1U) == 0 || !is_displaced(*order, i, id)) continue;
      auto const who = c.accounts.find(order->tickets[i].passenger, order->booking);
      auto const& leg = order->routes.at(i).current();
      out.displaced.push_back({.name = who ? who->name : "",
                               .reference = to_text(reference_of(order->booking)),
                               .from = station_ref_json(leg.from.station),
                               .to = station_ref_json(leg.to.station),
                               .checked_in = (entry.checked_in >> i & 1U) != 0,
                               .moved = (order->changed >> i & 1U) != 0});
    }
    if (out.displaced.size() > listed && has_staff_command(c.records, entry.order, c.caller)) {
      own_sales.push_back(entry.order);
    }
  }
  out.refunds_due = TRY(on_board_refunds_json(c, own_sales));
  return {};
}

}  // namespace chepiao::api::console
