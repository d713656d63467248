#include "catalog/fare/seat_names.h"

#include <algorithm>

#include "platform/text/ascii.h"

namespace chepiao {

bool is_same_number(std::string_view a, std::string_view b) {
  while (a.starts_with('0')) a.remove_prefix(1);
  while (b.starts_with('0')) b.remove_prefix(1);
  return equals_ignoring_case(a, b);
}

bool is_seat_called(std::string_view name, std::string_view coach, std::string_view label) {
  auto const space = name.find(' ');
  return is_same_number(name, label) ||
         (space != std::string_view::npos && is_same_number(name.substr(space + 1), label) &&
          is_same_number(name.substr(0, space), coach));
}

bool has_seat_called(timetable const& schedule, std::string_view name) {
  return std::ranges::any_of(schedule.formations, [&](formation const& vehicle) {
    return std::ranges::any_of(vehicle.classes, [&](class_seats const& of) {
      return std::ranges::any_of(of.seats, [&](seat const& each) {
        return is_seat_called(name, vehicle.coaches[each.coach].number, each.label);
      });
    });
  });
}

}  // namespace chepiao
