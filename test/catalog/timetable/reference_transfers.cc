#include "test/catalog/timetable/reference_transfers.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <numbers>
#include <utility>

#include "catalog/timetable/position.h"

namespace chepiao::test {
namespace {

station_id reference_station(timetable const& t, train_stop at) {
  return t.find(at.departure.service)->calls[position(at.stop)].at;
}

bool is_running_as(transfer_table const& table, transfer_trip const& trip, departure_id id) {
  return trip.service == id.service && table.calendars[trip.days].runs_on(id.day);
}

bool is_linked(transfer_table const& table, train_stop arrival, train_stop departure) {
  return std::ranges::any_of(table.links, [&](through_link const& link) {
    auto const day = arrival.departure.day;
    return is_running_as(table, table.trips[link.from], arrival.departure) &&
           is_running_as(table, table.trips[link.to], departure.departure) &&
           link.from_stop == arrival.stop && link.to_stop == departure.stop &&
           departure.departure.day - day == (link.next_day ? 1 : 0) &&
           std::ranges::none_of(link.unless,
                                [&](auto days) { return table.calendars[days].runs_on(day); });
  });
}

bool side_applies(timetable const& t, transfer_end const& side, train_stop at) {
  return side.station == reference_station(t, at) &&
         (side == transfer_end{side.station} ||
          std::ranges::any_of(t.transfers->trips, [&](transfer_trip const& trip) {
            return is_running_as(*t.transfers, trip, at.departure) &&
                   (side.trip == 0 || side.trip == trip.trip) &&
                   (side.route == 0 || side.route == trip.route) &&
                   (side.platform == 0 || side.platform == trip.platforms[position(at.stop)]);
          }));
}

// As the GTFS specification numbers them, from 1, the most specific, to 6.
int specification_rank(transfer_rule const& rule) {
  auto const& [from, to, time] = rule;
  if (from.trip != 0 && to.trip != 0) return 1;
  if ((from.trip != 0 && to.route != 0) || (from.route != 0 && to.trip != 0)) return 2;
  if (from.trip != 0 || to.trip != 0) return 3;
  if (from.route != 0 && to.route != 0) return 4;
  return from.route != 0 || to.route != 0 ? 5 : 6;
}

// On a flat earth, which is exact enough for some hundred metres.
std::optional<seconds> reference_walk(timetable const& t, station_id from, station_id to) {
  auto const is_served = [&](station_id at) {
    return std::ranges::any_of(t.services, [&](service const& run) {
      return std::ranges::count(run.calls, at, &call::at) > 0;
    });
  };
  auto const& a = t.stations[position(from)].location;
  auto const& b = t.stations[position(to)].location;
  if (!a || !b) return std::nullopt;
  constexpr auto kRadians = std::numbers::pi / 180;
  auto const east =
      (a->longitude - b->longitude) * std::cos((a->latitude + b->latitude) / 2 * kRadians);
  auto const metres = std::hypot(a->latitude - b->latitude, east) * kRadians * 6'371'009;
  if (metres > 400 || !is_served(from) || !is_served(to)) return std::nullopt;
  return std::chrono::minutes{std::lround(std::ceil(metres * 1.3 / 1.2 / 60))};
}

seconds reference_default(timetable const& t,
                          change_rules const& rules,
                          station_id from,
                          station_id to) {
  auto const walk = from == to ? seconds{0} : reference_walk(t, from, to);
  return walk ? rules.at_station + *walk : rules.between_stations;
}

}  // namespace

std::optional<seconds> reference_general_minimum(timetable const& t,
                                                 change_rules const& rules,
                                                 station_id from,
                                                 station_id to) {
  if (auto const* const own = rules.row_for(from, to)) return own->least;
  auto const& city = t.stations[position(from)].city;
  auto const is_reached = from == to || reference_walk(t, from, to) ||
                          (!city.empty() && city == t.stations[position(to)].city);
  return is_reached ? std::optional{reference_default(t, rules, from, to)} : std::nullopt;
}

std::optional<seconds> reference_minimum(timetable const& t,
                                         change_rules const& rules,
                                         train_stop arrival,
                                         train_stop departure) {
  auto const from = reference_station(t, arrival);
  auto const to = reference_station(t, departure);
  if (!t.transfers) {
    return reference_general_minimum(t, rules, from, to);
  }
  if (is_linked(*t.transfers, arrival, departure)) {
    return seconds{0};
  }
  auto best = std::pair{0, seconds{0}};  // precedence, time
  for (auto const& rule : t.transfers->rules) {
    if (side_applies(t, rule.from, arrival) && side_applies(t, rule.to, departure)) {
      auto const platforms = (rule.from.platform != 0 ? 1 : 0) + (rule.to.platform != 0 ? 1 : 0);
      auto const time = rule.minimum_s == transfer_rule::kDefaultTime
                            ? reference_default(t, rules, from, to)
                            : seconds{rule.minimum_s};
      best = std::max(best, {10 * (7 - specification_rank(rule)) + platforms, time});
    }
  }
  if (best.first == 0 || rules.row_for(from, to) != nullptr) {
    return reference_general_minimum(t, rules, from, to);
  }
  return best.second == seconds{transfer_rule::kForbidden} ? std::nullopt
                                                           : std::optional{best.second};
}

}  // namespace chepiao::test
