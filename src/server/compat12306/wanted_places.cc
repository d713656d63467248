#include "server/compat12306/wanted_places.h"

#include <algorithm>

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "server/compat12306/seat_codes.h"

namespace chepiao::api::wire12306 {
namespace {

bool has_berths(class_seats const& of) {
  return std::ranges::any_of(of.seats, [](seat const& each) {
    return each.position == seat_position::lower_berth ||
           each.position == seat_position::middle_berth ||
           each.position == seat_position::upper_berth;
  });
}

}  // namespace

std::optional<wanted_places> places_lettered(dependencies const& c,
                                             ticket_stretch const& way,
                                             char letter) {
  auto const& run = *c.schedule.find(way.departure.service);
  auto const* const counts = c.sales.seats().find(way.departure);
  auto const left =
      live_places{c.rules, {sales_channel::web, c.time.now()}}.of(run, way.departure, counts);
  auto to_stand = std::optional<wanted_places>{};
  auto const& classes = coaches_run(c.schedule, run, counts).classes;
  for (auto const& seats : classes) {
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
  // py12306 sends the same letter for an EMU sleeper, so it is ambiguous on a train with berths.
  auto const means_standing =
      letter == kStandingLetter || (letter == '1' && std::ranges::none_of(classes, has_berths));
  return means_standing ? to_stand : std::nullopt;
}

}  // namespace chepiao::api::wire12306
