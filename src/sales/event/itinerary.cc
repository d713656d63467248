#include "sales/event/itinerary.h"

#include <utility>

#include <fmt/format.h>

#include "platform/base/check.h"

namespace chepiao {

leg_facts leg_of(
    departure_id id, itinerary const& run, instant day_start, stop_index from, stop_index to) {
  CHECK(from < to && std::to_underlying(to) < run.stops.size());
  auto const& first = run.stops[std::to_underlying(from)];
  auto const& last = run.stops[std::to_underlying(to)];
  return {.departure = id,
          .numbers = run.numbers,
          .kind = run.kind,
          .from = {.station = first.station,
                   .at = day_start + seconds{first.departs_s},
                   .utc_offset = seconds{first.departure_offset_s}},
          .to = {.station = last.station,
                 .at = day_start + seconds{last.arrives_s},
                 .utc_offset = seconds{last.arrival_offset_s}}};
}

bool is_same_journey(leg_facts const& a, leg_facts const& b) {
  return a.numbers == b.numbers && a.from.station.id == b.from.station.id &&
         a.to.station.id == b.to.station.id && a.from.at == b.from.at && a.to.at == b.to.at;
}

std::string train_title(std::vector<std::string> const& numbers) {
  return fmt::format("{}", fmt::join(numbers, "/"));
}

}  // namespace chepiao
