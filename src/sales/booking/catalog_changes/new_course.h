#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sales/booking/catalog_changes/stop_map.h"
#include "sales/booking/state/book.h"
#include "sales/event/event.h"
#include "sales/offer/rules.h"

namespace chepiao {

// How an open departure will run under a new timetable, before its passengers are looked at.
struct new_course {
  departure_id id;
  dated_itinerary route;
  stop_map stops;
  std::uint64_t layout = 0;
  std::vector<departure_opened::class_stock> classes;
  instant closes_at{};
  std::string formation;  // as in departure_revised
  stretch runs;
  // Index in the new timetable. None: the departure keeps its recorded run and only takes the id.
  std::optional<std::uint32_t> coaches{};
  bool has_other_coaches = false;
  std::optional<std::uint32_t> old_coaches{};  // if the new timetable has them
  std::int32_t days_after_route = 0;  // the id's day, if a recorded run takes that of a successor

  // Where a ride on the recorded route is now; nothing if it lost a stop, or the right to use one.
  std::optional<stretch> follow(itinerary const& recorded, stretch) const;
  std::uint8_t boards_after(stop_index) const;  // as in held_ticket
  leg_facts leg(stretch part) const {
    return leg_of(id, route.run, route.day_start, part.from, part.to);
  }
};

// The course under the departure that the timetable has for it now. A version does not rewrite the
// past: there is none for a train that has finished, and one with passengers keeps its recorded run
// if the change would alter what has happened by `now`. Requires a recorded route.
std::optional<new_course> course_under(
    book const&, selling_rules const&, departure_row const&, departure_id run_by, instant now);

// Whether a departure that has left the timetable is taken off. One that has finished, or is under
// way with passengers, is not. Requires a recorded route.
bool may_be_withdrawn(departure_row const&, instant now);

}  // namespace chepiao
