#pragma once

#include <cstdint>
#include <optional>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/inventory/stretch.h"
#include "sales/offer/live_leg.h"

namespace chepiao {

// An offered leg, and where it is in the book.
struct leg_place : offered_leg {
  std::uint32_t coaches = 0;  // index of the formation that is run
  // Null: to be opened before a hold, all seats are free. Nobody held from it yet, or its stock is
  // empty and of another layout than the timetable's.
  departure_row const* opened = nullptr;
};

// Null: nobody held from the departure.
departure_state state_of(departure_row const*);

// Requires a departure that has stock, this class, and the service's layout.
leg_place open_place(
    timetable const&, service const&, departure_row const&, stretch, place_class_id);

// Which of the timetable's formations is run: that of the service, unless the operator named
// another one. Null row: nobody held from the departure. Nothing when that one has left the
// timetable.
std::optional<std::uint32_t> formation_run(timetable const&, service const&, departure_row const*);

// Does the timetable still have the departure as it was opened?
bool is_as_opened(timetable const&, service const&, departure_row const&);

enum class presale_rule : std::uint8_t { applies, ignored };

// Could seats of this class be sold there? Refusals, in this order: unknown_departure,
// not_served, past_date, not_on_sale, not_on_sale_yet, departed, unknown_class; then
// departure_cancelled, sales_closed, and not_on_sale when the departure keeps another run than the
// timetable's. An opened departure that is returned has stock.
result<leg_place> check_leg(book const&,
                            point_of_sale const&,
                            departure_id,
                            stretch,
                            place_class_id,
                            leg_field,
                            presale_rule = presale_rule::applies);

}  // namespace chepiao
