#include "catalog/fare/unpriced_services.h"

#include <algorithm>

#include "catalog/fare/base_fare.h"
#include "catalog/timetable/calendar_math.h"

namespace chepiao {
namespace {

unpriced_service fare_gaps_of(tariff const& prices,
                              timetable const& schedule,
                              service const& run,
                              service_day day) {
  enum class state : std::uint8_t { unused, unpriced, priced };
  auto starts = std::vector<state>(run.calls.size());
  auto ends = starts;
  for (auto from = std::uint16_t{0}; from < run.segments(); ++from) {
    for (auto to = static_cast<std::uint16_t>(from + 1);
         run.calls[from].boards && to <= run.segments(); ++to) {
      if (!run.calls[to].alights || run.calls[to].at == run.calls[from].at ||
          (starts[from] == state::priced && ends[to] == state::priced)) {
        continue;
      }
      auto const has_price =
          std::ranges::any_of(schedule.formation_of(run).classes, [&](class_seats const& each) {
            return ride_price(prices, schedule, run, day, stop_index{from}, stop_index{to},
                              each.place_class)
                .has_value();
          });
      for (auto* const known : {&starts[from], &ends[to]}) {
        *known = std::max(*known, has_price ? state::priced : state::unpriced);
      }
    }
  }
  auto out =
      unpriced_service{.id = run.id, .has_no_fare = std::ranges::max(starts) == state::unpriced};
  for (auto i = std::size_t{0}; !out.has_no_fare && i < run.calls.size(); ++i) {
    if (starts[i] == state::unpriced) {
      out.from.push_back(run.calls[i].at);
    }
    if (ends[i] == state::unpriced) {
      out.to.push_back(run.calls[i].at);
    }
  }
  return out;
}

}  // namespace

std::optional<minor_units> ride_price(tariff const& prices,
                                      timetable const& schedule,
                                      service const& run,
                                      service_day day,
                                      stop_index from,
                                      stop_index to,
                                      place_class_id place_class) {
  return base_fare(prices, {schedule, run, from, to, place_class, std::nullopt, day})
      .transform(&fare_parts::total);
}

std::vector<unpriced_service> unpriced_services(tariff const& prices,
                                                timetable const& schedule,
                                                service_day today) {
  auto out = std::vector<unpriced_service>{};
  for (auto const& run : schedule.services) {
    auto const day =
        run.calls.empty() ? std::nullopt : next_running_day(schedule.calendars[run.days], today);
    if (!day) {
      continue;
    }
    if (auto gaps = fare_gaps_of(prices, schedule, run, *day);
        gaps.has_no_fare || !gaps.from.empty() || !gaps.to.empty()) {
      out.push_back(std::move(gaps));
    }
  }
  return out;
}

}  // namespace chepiao
