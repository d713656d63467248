#include "catalog/fare/lowest_leg_prices.h"

#include <algorithm>
#include <functional>
#include <string>

#include "catalog/fare/unpriced_services.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

constexpr auto kHashFactor = std::size_t{1'000'003};

bool tells_departures_apart(tariff const& prices) {
  return !prices.areas.timeframes.empty() ||
         std::ranges::any_of(prices.areas.fares,
                             [](auto const& each) { return !each.through.empty(); }) ||
         std::ranges::any_of(prices.multipliers,
                             [](auto const& each) { return each.on == fare_amount::public_price; });
}

}  // namespace

lowest_leg_prices::lowest_leg_prices(tariff const& prices, timetable const& schedule)
    : prices_{prices}, schedule_{schedule}, depends_on_departure_{tells_departures_apart(prices)} {}

std::size_t lowest_leg_prices::ride_hash::operator()(ride_key const& key) const noexcept {
  auto const ride = (position(key.from) * kHashFactor) + position(key.to);
  return key.kind_and_route + (((ride * kHashFactor) + key.formation) * kHashFactor) +
         static_cast<std::size_t>(key.distance_m);
}

std::optional<minor_units> lowest_leg_prices::operator()(departure_id id,
                                                         stop_index from,
                                                         stop_index to) {
  if (depends_on_departure_) {
    return look_up(id, from, to);
  }
  auto const& run = schedule_.services[position(id.service)];
  auto const& a = run.calls[position(from)];
  auto const& b = run.calls[position(to)];
  auto const hash = std::hash<std::string>{};
  auto const [known, is_new] = known_.try_emplace(
      {(hash(run.kind) * kHashFactor) + hash(run.route), run.formation, a.at, b.at,
       run.distance_usable ? b.distance_m - a.distance_m : 0, &prices_.on(id.day)});
  if (is_new) {
    known->second = look_up(id, from, to);
  }
  return known->second;
}

std::optional<minor_units> lowest_leg_prices::look_up(departure_id id,
                                                      stop_index from,
                                                      stop_index to) const {
  auto const& run = schedule_.services[position(id.service)];
  auto lowest = std::optional<minor_units>{};
  for (auto const& seats : schedule_.formation_of(run).classes) {
    auto const price = ride_price(prices_, schedule_, run, id.day, from, to, seats.place_class);
    lowest = price && (!lowest || *price < *lowest) ? price : lowest;
  }
  return lowest;
}

}  // namespace chepiao
