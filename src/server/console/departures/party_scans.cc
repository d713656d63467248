#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "retail/documents/ticket_seal.h"
#include "sales/command/expected_times.h"
#include "server/common/refusals.h"
#include "server/common/ticket_papers.h"
#include "server/console/departures/boarding.h"
#include "server/console/endpoints.h"
#include "server/endpoint/booking_access.h"

// The lookup of a boarding pass at a gate.

namespace chepiao::api::console {
namespace {

struct party_member {
  order_view const* order = nullptr;
  std::uint8_t index = 0;

  departure_id departure() const { return order->tickets[index].departure; }
  ticket_route const& route() const { return order->routes.at(index); }
};

std::vector<party_member> valid_tickets_of(found_booking const& booking) {
  auto out = std::vector<party_member>{};
  for (auto const& order : booking.orders) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (ticket_papers::is_usable(order, i)) out.push_back({&order, static_cast<std::uint8_t>(i)});
    }
  }
  return out;
}

// The one that leaves nearest to now. Rides that are over or cancelled come last.
departure_id nearest_departure(std::vector<party_member> const& tickets, instant now) {
  auto const rank = [now](party_member const& each) {
    auto const& route = each.route();
    return std::pair{route.status.cancelled || expected_arrival(route) <= now,
                     std::chrono::abs(expected_departure(route) - now)};
  };
  return std::ranges::min(tickets, {}, rank).departure();
}

result<contract::Boarding> find_party(request_context const& c, contract::PartyScan const& body) {
  auto const id = open_boarding_pass(c.ticket_signer.public_key(), body.barcode);
  if (!id) return refuse(refusal_code::ticket_invalid, "barcode");
  auto const served = body.departure_id ? parse_departure_id(*body.departure_id) : std::nullopt;
  if (body.departure_id && !served) return refuse(refusal_code::unknown_departure, "departure_id");
  auto const booking = TRY(load_booking(c, *id, std::nullopt));
  auto const tickets = valid_tickets_of(booking);
  if (tickets.empty()) return refuse(refusal_code::already_refunded);
  auto const departure = served.value_or(nearest_departure(tickets, c.time.now()));
  auto out = contract::Boarding{.departure_id = to_text(departure), .tickets = {}};
  for (auto const& each : tickets) {
    if (each.departure() != departure) continue;
    out.tickets.push_back(boarding_ticket_json(c.catalog, *each.order, each.index,
                                               each.order->checked_in.has(each.index)));
  }
  if (out.tickets.empty()) return refuse(refusal_code::other_departure, "departure_id");
  return out;
}

}  // namespace

void add_party_scan_endpoints(endpoint_table& table) {
  table.add<op::findParty>(find_party);
}

}  // namespace chepiao::api::console
