#include "planning/catalog_drafts/hidden_fares.h"

#include <algorithm>

#include "catalog/fare/base_fare.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"

namespace chepiao {

std::optional<minor_units> fare_hidden_by(catalog_bundle const& catalog,
                                          entity_key const& pair_fare) {
  auto const& schedule = *catalog.schedule;
  auto const from = schedule.station_by_code(pair_fare[0]);
  auto const to = schedule.station_by_code(pair_fare[1]);
  auto const place_class = schedule.class_by_code(pair_fare[2]);
  auto const& kind = pair_fare[3];
  if (!from || !to || !place_class || catalog.prices->areas.fares.empty()) return std::nullopt;
  auto lowest = std::optional<minor_units>{};
  for (auto const& [id, stop] : schedule.lookup->boardings[position(*from)]) {
    auto const& run = schedule.services[position(id)];
    auto const end = std::ranges::find(run.calls.begin() + std::to_underlying(stop),
                                       run.calls.end(), *to, &call::at);
    if (end == run.calls.end() || (!kind.empty() && !fits_kind(kind, run))) continue;
    auto const ride = fare_journey{.schedule = schedule,
                                   .run = run,
                                   .from = stop,
                                   .to = static_cast<stop_index>(end - run.calls.begin()),
                                   .place_class = *place_class,
                                   .berth = {},
                                   .day = {}};
    if (auto const* const fare = area_fare_for(*catalog.prices, ride, passenger_type::adult)) {
      lowest = std::min(fare->amount, lowest.value_or(fare->amount));
    }
  }
  return lowest;
}

}  // namespace chepiao
