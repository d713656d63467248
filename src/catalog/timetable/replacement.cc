#include "catalog/timetable/replacement.h"

#include <algorithm>

#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"

namespace chepiao {

bool replaces_one_of(timetable const& schedule,
                     departure_id departure,
                     std::span<service_id const> services) {
  auto const* const train = schedule.find(departure.service);
  return train != nullptr && std::ranges::any_of(services, [&](service_id id) {
           if (position(id) >= schedule.services.size() || schedule.runs({id, departure.day})) {
             return false;
           }
           auto const& other = schedule.services[position(id)];
           return lasting_key_of(other, departure.day) == lasting_key_of(*train, departure.day) ||
                  std::ranges::find_first_of(other.numbers, train->numbers) != other.numbers.end();
         });
}

}  // namespace chepiao
