#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/event/event.h"
#include "sales/inventory/stretch.h"

// Seating the passengers of a departure in other coaches.

namespace chepiao {

struct new_coaches {
  std::uint32_t formation = 0;                 // index in the timetable
  std::optional<std::uint32_t> old_formation;  // none: it has left the timetable
  departure_stock const& old_stock;
  std::vector<departure_opened::class_stock> classes;
  std::uint16_t segments = 0;
  stop_index from{};  // where they take over; rides that end there or earlier are over
  std::span<order_id const> absent{};  // they come last if seats are short on the way
};

// A live ticket, with the stops that it will have.
struct ticket_to_seat {
  book::ticket_ref ticket;
  stretch stops;
};

struct new_seating {
  std::vector<departure_restocked::new_place> places;  // only those that change
  std::vector<seat_block> blocks;
  std::vector<order_affected> rights;  // of bookings in which somebody loses an extra's seat
};

// Passengers keep seats that are there by name, and so do blocks where nobody sits. The others get
// another seat of their class, who bought first first, each party together or not at all.
new_seating reseat(book const&,
                   sale const&,
                   new_coaches const&,
                   std::vector<ticket_to_seat> const&,
                   std::vector<seat_block> const&);

}  // namespace chepiao
