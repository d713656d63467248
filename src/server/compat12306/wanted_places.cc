#include "server/compat12306/wanted_places.h"

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "server/compat12306/seat_codes.h"

namespace chepiao::api::wire12306 {

std::optional<wanted_places> places_lettered(dependencies const& c,
                                             ticket_stretch const& way,
                                             char letter) {
  auto const& run = *c.schedule.find(way.departure.service);
  auto const* const counts = c.sales.seats().find(way.departure);
  auto const left =
      live_places{c.schedule, c.limits, c.quotas, c.time.now()}.of(run, way.departure, counts);
  auto to_stand = std::optional<wanted_places>{};
  for (auto const& seats : coaches_run(c.schedule, run, counts).classes) {
    auto const& known = c.schedule.place_classes[std::to_underlying(seats.place_class)];
    auto const* const code = seat_code_of(known.code);
    auto here = wanted_places{.place_class = known.code,
                              .all = &seats,
                              .seats = left.available(run, seats, way.from, way.to)};
    if (known.standing_percent > 0) {
      here.standing = left.standing(seats, way.from, way.to);
      here.may_stand = true;
      to_stand = here;
      to_stand->wants_stand = true;
    }
    if (code != nullptr && code->letter == letter) {
      return here;
    }
  }
  // Where nobody sits on hard seats, some clients order one to say that they would stand.
  return letter == kStandingLetter || letter == '1' ? to_stand : std::nullopt;
}

}  // namespace chepiao::api::wire12306
