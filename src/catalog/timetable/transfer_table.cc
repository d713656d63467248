#include "catalog/timetable/transfer_table.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <boost/container/static_vector.hpp>

#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

std::pair<station_id, station_id> stations_of_rule(transfer_rule const& rule) {
  return {rule.from.station, rule.to.station};
}

std::pair<std::uint32_t, std::uint32_t> trips_of_link(through_link const& link) {
  return {link.from, link.to};
}

// Every way in which a rule can name this side of a transfer.
boost::container::static_vector<transfer_end, 6> selectors_of(transfer_end const& end) {
  auto out = boost::container::static_vector<transfer_end, 6>{};
  auto const add = [&](std::uint32_t platform) {
    out.push_back({.station = end.station, .platform = platform});
    if (end.route != 0) {
      out.push_back({.station = end.station, .platform = platform, .route = end.route});
    }
    if (end.trip != 0) {
      out.push_back({.station = end.station, .platform = platform, .trip = end.trip});
    }
  };
  add(0);
  if (end.platform != 0) {
    add(end.platform);
  }
  return out;
}

// Trips, then routes, then platforms named: a greater value is more specific.
std::tuple<int, int, int> specificity_of(transfer_rule const& rule) {
  auto const named = [&](std::uint32_t transfer_end::* field) {
    return (rule.from.*field != 0 ? 1 : 0) + (rule.to.*field != 0 ? 1 : 0);
  };
  return {named(&transfer_end::trip), named(&transfer_end::route), named(&transfer_end::platform)};
}

}  // namespace

void transfer_table::sort() {
  std::ranges::stable_sort(rules, {}, [](transfer_rule const& rule) {
    return std::tuple{stations_of_rule(rule), rule.from, rule.to};
  });
  std::ranges::stable_sort(links, {}, [](through_link const& link) {
    return std::tuple{trips_of_link(link), link.from_stop, link.to_stop};
  });
}

std::optional<std::uint32_t> transfer_table::trip_of(departure_id id) const {
  for (auto const& trip :
       std::ranges::equal_range(trips, id.service, {}, &transfer_trip::service)) {
    if (calendars[trip.days].runs_on(id.day)) {
      return static_cast<std::uint32_t>(&trip - trips.data());
    }
  }
  return std::nullopt;
}

transfer_end transfer_table::end_at(timetable const& schedule, train_stop at) const {
  auto const& calls = schedule.services[position(at.departure.service)].calls;
  auto out = transfer_end{.station = calls[position(at.stop)].at};
  if (auto const index = trip_of(at.departure)) {
    auto const& trip = trips[*index];
    out.platform = trip.platforms.empty() ? 0 : trip.platforms[position(at.stop)];
    out.route = trip.route;
    out.trip = trip.trip;
  }
  return out;
}

std::span<transfer_rule const> transfer_table::rules_between(station_id from, station_id to) const {
  return std::ranges::equal_range(rules, std::pair{from, to}, {}, stations_of_rule);
}

std::optional<std::int32_t> transfer_table::minimum_s(transfer_end const& from,
                                                      transfer_end const& to,
                                                      std::int32_t default_s) const {
  auto const candidates = rules_between(from.station, to.station);
  auto const departing = selectors_of(to);
  auto best = std::optional<std::pair<std::tuple<int, int, int>, std::int32_t>>{};
  for (auto const& arrival : selectors_of(from)) {
    auto const matching = std::ranges::equal_range(candidates, arrival, {}, &transfer_rule::from);
    for (auto const& departure : departing) {
      for (auto const& rule :
           std::ranges::equal_range(matching, departure, {}, &transfer_rule::to)) {
        auto const found = std::pair{specificity_of(rule), rule.time_s(default_s)};
        best = best ? std::max(*best, found) : found;
      }
    }
  }
  return best ? std::optional{best->second} : std::nullopt;
}

void drop_transfers(timetable& schedule, std::set<service_id> const& rerouted) {
  if (!schedule.transfers || rerouted.empty()) {
    return;
  }
  auto table = *schedule.transfers;
  auto const is_dropped = [&](transfer_trip const& trip) {
    return rerouted.contains(trip.service);
  };
  std::erase_if(table.links, [&](through_link const& link) {
    return is_dropped(table.trips[link.from]) || is_dropped(table.trips[link.to]);
  });
  auto moved = std::vector<std::uint32_t>{0};
  for (auto const& trip : table.trips) {
    moved.push_back(moved.back() + (is_dropped(trip) ? 0 : 1));
  }
  for (auto& link : table.links) {
    link.from = moved[link.from];
    link.to = moved[link.to];
  }
  std::erase_if(table.trips, is_dropped);
  schedule.transfers = std::make_shared<transfer_table const>(std::move(table));
}

bool stays_on_board(timetable const& schedule, train_stop arrival, train_stop departure) {
  if (!schedule.transfers || schedule.transfers->links.empty()) {
    return false;
  }
  auto const& table = *schedule.transfers;
  auto const from = table.trip_of(arrival.departure);
  auto const to = table.trip_of(departure.departure);
  if (!from || !to) {
    return false;
  }
  auto const day = arrival.departure.day;
  auto const runs = [&](std::uint32_t days) { return table.calendars[days].runs_on(day); };
  return std::ranges::any_of(
      std::ranges::equal_range(table.links, std::pair{*from, *to}, {}, trips_of_link),
      [&](through_link const& link) {
        return link.from_stop == arrival.stop && link.to_stop == departure.stop &&
               departure.departure.day == day + (link.next_day ? 1 : 0) &&
               std::ranges::none_of(link.unless, runs);
      });
}

}  // namespace chepiao
