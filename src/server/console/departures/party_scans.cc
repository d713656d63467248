#include <algorithm>
#include <chrono>
#include <iterator>
#include <tuple>
#include <vector>

#include "retail/documents/ticket_seal.h"
#include "sales/command/expected_times.h"
#include "sales/journeys/journeys.h"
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

// Of the leg that leaves nearest to now; those that are over come last. A cancelled leg counts, or
// a party that waits for it would use up the tickets of its next.
result<departure_id> nearest_departure(request_context const& c, found_booking const& booking) {
  auto legs = std::vector<journey_leg>{};
  for (auto& journey : booking_journeys(booking.orders, c.schedule, c.catalog.limits)) {
    std::ranges::move(journey.legs, std::back_inserter(legs));
  }
  if (legs.empty()) return refuse(refusal_code::already_refunded);
  auto const nearest = std::ranges::min(legs, {}, [now = c.time.now()](journey_leg const& leg) {
    return std::tuple{expected_arrival(leg.route) <= now,
                      std::chrono::abs(expected_departure(leg.route) - now), !leg.runs()};
  });
  if (!nearest.runs()) return refuse(refusal_code::departure_cancelled);
  return nearest.departure;
}

result<contract::Boarding> find_party(request_context const& c, contract::PartyScan const& body) {
  auto const id = open_boarding_pass(c.ticket_signer.public_key(), body.barcode);
  if (!id) return refuse(refusal_code::ticket_invalid, "barcode");
  auto const served = body.departure_id ? parse_departure_id(*body.departure_id) : std::nullopt;
  if (body.departure_id && !served) return refuse(refusal_code::unknown_departure, "departure_id");
  auto const booking = TRY(load_booking(c, *id, std::nullopt));
  auto const tickets = valid_tickets_of(booking);
  if (tickets.empty()) return refuse(refusal_code::already_refunded);
  auto const departure =
      TRY(served ? result<departure_id>{*served} : nearest_departure(c, booking));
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
