#pragma once

#include <cstdint>
#include <span>

#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/service_day.h"
#include "sales/availability/live_places.h"
#include "sales/inventory/availability.h"
#include "sales/offer/sale_start.h"
#include "sales/command/command.h"

namespace chepiao::api {

// Is the stretch of a departure on sale, and do the codes of its two stations name it in an order?
// (A run that calls twice at a station has stretches that they do not name.)
struct legs_on_sale {
  timetable const& schedule;
  service_day last_day;  // the last one on which people may board what is on sale

  // Requires a departure of the timetable and from < to.
  bool operator()(departure_id, stop_index from, stop_index to) const;
};

// The same, and has some class a fare, and room for the party and its extras? Reads the live
// counts; any thread. What it refers to outlives it.
struct bookable_legs {
  live_places const& places;
  sale_start const& start;
  availability const& seats;
  std::uint16_t passengers = 1;
  std::span<passenger_ref const> members{};  // only their extras count
  legs_on_sale on_sale{places.rules.schedule, start.last_day()};

  bool operator()(departure_id, stop_index from, stop_index to) const;
};

}  // namespace chepiao::api
