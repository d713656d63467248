#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/book.h"
#include "sales/booking/sale.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// Where on the timetable and in the book a stretch of one departure lies.
struct leg_place {
  departure_id id;
  stretch stops;
  service const* train = nullptr;
  std::uint32_t coaches = 0;           // index of the formation that is run
  class_seats const* seats = nullptr;  // of it
  // Null: to be opened before a hold, all seats are free. Nobody held from it yet, or its stock is
  // empty and of another layout than the timetable's.
  departure_row const* opened = nullptr;
};

// How a refusal names a field of the leg it speaks of: "legs[0].from", or "from" where there are no
// legs. Text is only made for a refusal.
struct leg_field {
  std::optional<std::size_t> leg;
  char const* list = "legs";

  std::string operator()(char const* name) const {
    return leg ? std::string{list} + "[" + std::to_string(*leg) + "]." + name : name;
  }
};

// Which of the timetable's formations is run: that of the service, unless the operator named
// another one. Null row: nobody held from the departure. Nothing when that one has left the
// timetable.
std::optional<std::uint32_t> formation_run(timetable const&, service const&, departure_row const*);

// Does the timetable still have the departure as it was opened?
bool is_as_opened(timetable const&, service const&, departure_row const&);

// Could seats of this class be sold there at `now`? Refusals, in this order: unknown_departure,
// not_served, past_date, not_on_sale, not_on_sale_yet, departed, unknown_class; then
// departure_cancelled, sales_closed, and not_on_sale when the departure keeps another run than the
// timetable's. An opened departure that is returned has stock. Selling ends `grace` after the
// expected time at the stop.
result<leg_place> check_leg(
    book const&, sale const&, departure_id, stretch, place_class_id, instant now, leg_field, seconds grace = {});

}  // namespace chepiao
