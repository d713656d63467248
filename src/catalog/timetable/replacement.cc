#include "catalog/timetable/replacement.h"

#include <algorithm>

namespace chepiao {

bool replaces_one_of(timetable const& schedule,
                     departure_id departure,
                     std::span<service_id const> services) {
  auto const* const train = schedule.find(departure.service);
  return train != nullptr && std::ranges::any_of(services, [&](service_id id) {
           auto const* const other = schedule.find(id);
           return other != nullptr &&
                  std::ranges::find_first_of(other->numbers, train->numbers) !=
                      other->numbers.end() &&
                  !schedule.runs({.service = id, .day = departure.day});
         });
}

}  // namespace chepiao
