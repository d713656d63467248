#include "retail/order_notices/watch_letter.h"

#include <utility>

#include "retail/order_notices/order_words.h"

namespace chepiao {

outbound::letter letter_about(timetable const& schedule,
                              watch_find const& found,
                              recipient const& to) {
  auto const& way = found.way;
  auto journey = journey_of(schedule, way.departure, way.from, way.to);
  if (found.then) {
    journey += "; " + journey_of(schedule, found.then->departure, found.then->from, found.then->to);
  }
  return {.to = to.address,
          .in = to.speaks,
          .kind = outbound::letter_kind::seats_seen,
          .facts = {{"journey", std::move(journey)}}};
}

}  // namespace chepiao
