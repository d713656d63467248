#include "sales/quota/bid_price_quota.h"

#include <algorithm>
#include <cstdint>

#include "catalog/fare/tariff.h"

namespace chepiao {
namespace {

// The plain adult fares. Seasonal multipliers would scale all journeys of a departure alike.
std::vector<minor_units> adult_fares(timetable const& schedule,
                                     tariff const& prices,
                                     service const& run,
                                     place_class_id place_class) {
  auto const segments = run.segments();
  auto out = std::vector<minor_units>(std::size_t{segments} * segments);
  for (auto from = std::uint16_t{0}; from < segments; ++from) {
    for (auto to = segments; to > from; --to) {
      auto const stops = stretch{stop_index{from}, stop_index{to}};
      out[bid_prices::fare_position(segments, stops)] =
          price_of(prices, schedule, run, stops.from, stops.to, place_class, passenger_type::adult)
              .value_or(minor_units{});
    }
  }
  return out;
}

// By weekday, if the rows name one.
std::map<std::optional<int>, std::vector<expected_demand>> demand_in_class(
    timetable const& schedule,
    service const& run,
    place_class_id place_class,
    std::vector<forecast_row const*> const& rows) {
  auto out = std::map<std::optional<int>, std::vector<expected_demand>>{};
  for (auto const* const row : rows) {
    auto const from = schedule.station_by_code(row->from);
    auto const to = schedule.station_by_code(row->to);
    auto const stops = from && to ? stretch_between(run, *from, *to) : std::nullopt;
    if (stops && schedule.class_by_code(row->place_class) == place_class) {
      out[row->weekday].push_back({*stops, row->by_day});
    }
  }
  return out;
}

}  // namespace

std::uint16_t bid_price_quota::admitted(free_view const& seats,
                                        place_class_id place_class,
                                        sale_request const& asked) const {
  auto const allowed = protections_.admitted(seats, place_class, asked);
  auto const at = prices_.find(place_class);
  return at == prices_.end()
             ? allowed
             : std::min(allowed, at->second->admitted(seats, asked.stops, asked.before_departure));
}

std::optional<stretch> stretch_between(service const& run, station_id from, station_id to) {
  auto const first = std::ranges::find(run.calls, from, &call::at);
  auto const last = first == run.calls.end()
                        ? first
                        : std::ranges::find(first + 1, run.calls.end(), to, &call::at);
  if (last == run.calls.end()) {
    return std::nullopt;
  }
  return stretch{stop_index{static_cast<std::uint16_t>(first - run.calls.begin())},
                 stop_index{static_cast<std::uint16_t>(last - run.calls.begin())}};
}

forecast_index forecasts_by_train(std::span<forecast_row const> rows) {
  auto out = forecast_index{};
  for (auto const& row : rows) {
    out[row.train].push_back(&row);
  }
  return out;
}

std::array<bid_prices_by_class, 7> bid_prices_of(timetable const& schedule,
                                                 tariff const& prices,
                                                 service const& run,
                                                 forecast_index const& forecasts) {
  auto week = std::array<bid_prices_by_class, 7>{};
  auto const number = std::ranges::find_if(
      run.numbers, [&](std::string const& each) { return forecasts.contains(each); });
  if (number == run.numbers.end() || run.calls.size() > bid_price_quota::kStopsMax) {
    return week;
  }
  for (auto const& of_class : schedule.formation_of(run).classes) {
    auto const id = of_class.place_class;
    // The rows without a weekday come first, and the others replace them.
    for (auto const& [day, demand] : demand_in_class(schedule, run, id, forecasts.at(*number))) {
      auto const table = std::make_shared<bid_prices const>(
          run.segments(), static_cast<std::uint16_t>(of_class.seats.size()),
          adult_fares(schedule, prices, run, id), demand);
      for (auto i = std::size_t{0}; i < week.size(); ++i) {
        if (!day || std::cmp_equal(*day, i)) {
          week[i][id] = table;
        }
      }
    }
  }
  return week;
}

}  // namespace chepiao
