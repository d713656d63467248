#pragma once

#include <algorithm>

#include "catalog/fare/fare_of.h"
#include "catalog/timetable/search.h"
#include "platform/base/instant.h"
#include "sales/availability/free_seats.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// A sale at this moment: some fares rise with what is sold. `counts` as free_seats() takes them.
inline fare_question live_fare_question(service const& run,
                                        direct_journey const& way,
                                        class_seats const& of,
                                        free_counts const* counts,
                                        instant now,
                                        passenger_type passenger = passenger_type::adult) {
  auto const seats = std::max(static_cast<std::int32_t>(of.seats.size()), 1);
  // The counts may be those of larger coaches while a catalog version is being activated.
  auto const free = std::min<std::int32_t>(free_seats(counts, of, way.from, way.to), seats);
  return {.run = run,
          .day = way.departure.day,
          .from = way.from,
          .to = way.to,
          .place_class = of.place_class,
          .passenger = passenger,
          .sold_at = now,
          .load_permille = (seats - free) * 1000 / seats,
          .berth = std::nullopt};
}

// The standard fare that a passenger would be asked for at this moment.
inline result<fare_answer> live_fare(tariff const& prices,
                                     timetable const& schedule,
                                     service const& run,
                                     direct_journey const& way,
                                     class_seats const& of,
                                     free_counts const* counts,
                                     instant now,
                                     passenger_type passenger = passenger_type::adult) {
  return fare_of(prices, schedule, live_fare_question(run, way, of, counts, now, passenger));
}

}  // namespace chepiao
