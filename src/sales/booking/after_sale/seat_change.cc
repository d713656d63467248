#include "sales/booking/after_sale/seat_change.h"

#include <algorithm>

#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/fares.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {

bool can_change_seat(book const& b, journey_leg const& leg, leg_place const& place) {
  auto const has_berths = std::ranges::any_of(
      place.seats->seats, [](seat const& each) { return is_berth(each.position); });
  return leg.state != leg_state::lost && leg.tickets.size() == 1 && !has_berths &&
         b.ticket(leg.tickets.front()).place != ticket_place::none && leg.departure == place.id &&
         leg.from == place.stops.from && leg.to == place.stops.to &&
         leg.place_class == place.place_class;
}

bool is_seat_change(book const& b,
                    std::span<replaced_legs const> party,
                    std::span<leg_request const> legs,
                    std::span<leg_place const> places) {
  return std::ranges::all_of(party, [&](replaced_legs const& old) {
    auto is_same = old.legs.size() == legs.size();
    for (auto i = std::size_t{0}; is_same && i < legs.size(); ++i) {
      auto const& had = b.offer(b.ticket(old.legs[i].tickets.front()))->product.code;
      auto const& named = legs[i].product;
      is_same = !legs[i].seats.empty() && can_change_seat(b, old.legs[i], places[i]) &&
                (named.empty() || named == (had.empty() ? kStandardFare : had));
    }
    return is_same;
  });
}

std::optional<sold_extra> seat_fee_due(book const& b,
                                       point_of_sale const& at,
                                       ticket_id id,
                                       ticket_price const& ride) {
  auto const* const fee = find_seat_fee(at, ride);
  if (fee == nullptr || ride.who->on_lap ||
      extra_with_seats(*at.rules.products, *b.offer(b.ticket(id))) != nullptr ||
      std::ranges::any_of(b.offer(b.ticket(id))->extras, &sold_extra::is_seat_fee) ||
      at.now < fee_free_until(b, b.order(id.order), id.index)) {
    return std::nullopt;
  }
  return sold_extra_of(*fee, extra_price(at.rules.prices, *fee, ride));
}

void keep_all_but_seat(book const& b,
                       point_of_sale const& at,
                       ticket_id id,
                       ticket_price const& ride,
                       held_ticket& ticket) {
  auto const old = b.ticket(id);
  ticket.type = old.type;
  ticket.price = old.price();
  ticket.public_price = old.public_price();
  ticket.rules = old.rules();
  ticket.marks = old.marks();
  ticket.offer = sold_offer(b, id);
  if (auto fee = seat_fee_due(b, at, id, ride)) add_extra(ticket, *std::move(fee));
}

}  // namespace chepiao
