#pragma once

#include <span>
#include <vector>

#include "sales/inventory/departure_stock.h"
#include "sales/offer/live_leg.h"
#include "sales/offer/party.h"

// The seats that belong to an extra, such as those at a wheelchair place. Its holders get them
// first, and anybody else only when no other seats are left.

namespace chepiao {

struct extra_seat {
  seat_index seat{};
  product const* extra = nullptr;
};

// The extra with seats that somebody holds on a leg, or null.
product const* extra_with_seats(product_book const&, passenger_ref const&, std::size_t leg);
product const* extra_with_seats(product_book const&, ticket_offer const&);
// That extra, if the ticket's seat is not one of its own.
product const* extra_away_from(product_book const&, held_ticket const&);
bool is_any_holder_away(product_book const&, std::span<held_ticket const>);
// Whether the vehicle has one of the product's seats in the leg's class, if it names any.
bool has_seats_for(product const&, timetable const&, offered_leg const&);

// In one class of a vehicle. With a ride, only of the extras that are for it.
std::vector<extra_seat> extra_seats(product_book const&,
                                    formation const&,
                                    class_seats const&,
                                    product_ride const* = nullptr);

// Seats a party on one stretch of a class.
struct seat_chooser {
  departure_stock const& stock;
  std::size_t position = 0;  // of the class in the stock
  stretch stops{};
  std::span<seat_place const> places{};
  seat_policy policy{};
  std::span<extra_seat const> kept{};
  std::span<product const* const> holders{};  // the extra of each of the party; may be empty

  // As departure_stock::choose. The others sit next to a holder, unless their wish is strict.
  result<chosen_seats> choose(party const&) const;
  // The free seats that the party has named, those of an extra moved to its holders. Refusal:
  // seat_kept_for_extra.
  result<chosen_seats> assign(chosen_seats named) const;
};

}  // namespace chepiao
