#include "catalog/fare/tariff.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace chepiao {
namespace {

// All that says which journeys a fare is for.
auto area_key(area_fare const& f) {
  return std::tie(f.from, f.to, f.network, f.departs, f.arrives, f.place_class, f.passenger,
                  f.category, f.through);
}

template <typename Fare, typename Key>
void mirror(std::vector<Fare>& fares, Key key) {
  auto const given = fares;
  auto have = std::set<decltype(key(given.front()))>{};
  for (auto const& fare : given) {
    have.insert(key(fare));
  }
  for (auto const& fare : given) {
    auto back = fare;
    std::swap(back.from, back.to);
    if (!have.contains(key(back))) {
      fares.push_back(std::move(back));
    }
  }
}

}  // namespace

bool tariff::has_transfer_fares() const {
  return areas.has_transfer_fares() || std::ranges::any_of(earlier, [](fare_period const& each) {
           return each.tables->areas.has_transfer_fares();
         });
}

void tariff::build_index() {
  rounding_step = std::max(rounding_step, 1);
  std::ranges::stable_sort(pairs, {}, pair_key);
  std::ranges::stable_sort(areas.fares, {}, &area_fare::from);
  for (auto& routes : areas.networks) {
    std::ranges::sort(routes);
  }
  for (auto& table : bands) {
    std::ranges::stable_sort(table.rows, {}, &fare_band::km_from);
  }
  station_areas.clear();
  for (auto i = std::size_t{0}; i < areas.areas.size(); ++i) {
    for (auto const id : areas.areas[i].stations) {
      station_areas.emplace_back(id, static_cast<std::int32_t>(i));
    }
  }
  std::ranges::sort(station_areas);
  listed_from.assign(areas.areas.size(), false);
  listed_to.assign(areas.areas.size(), false);
  for (auto const& f : areas.fares) {
    if (f.from >= 0) {
      listed_from[static_cast<std::size_t>(f.from)] = true;
    }
    if (f.to >= 0) {
      listed_to[static_cast<std::size_t>(f.to)] = true;
    }
  }
}

void mirror_prices(tariff& t) {
  mirror(t.pairs, pair_key);
  mirror(t.areas.fares, area_key);
}

}  // namespace chepiao
