#include "catalog/fare/base_fare.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "catalog/fare/rounding.h"
#include "catalog/timetable/lines.h"

namespace chepiao {
namespace {

fare_parts whole(minor_units amount) {
  auto parts = fare_parts{};
  parts[fare_part::seat] = amount;
  return parts;
}

// How closely an entry's kind fits a service; 0: not at all.
int kind_rank(std::string const& kind, service const& run) {
  if (kind == run.kind) return 3;
  if (kind.empty()) return 1;
  if (kind.starts_with(kLinePrefix)) return fits_kind(kind, run) ? 4 : 0;
  return kind.starts_with(kCarrierPrefix) && fits_kind(kind, run) ? 2 : 0;
}

// The first entry for the service's line, else for its kind, its carrier, or any.
template <typename Entries, typename Fits>
auto const* for_kind(Entries const& entries, service const& run, Fits fits) {
  auto const* best = static_cast<std::ranges::range_value_t<Entries> const*>(nullptr);
  auto best_rank = 0;
  for (auto const& entry : entries) {
    if (auto const rank = fits(entry) ? kind_rank(entry.kind, run) : 0; rank > best_rank) {
      best = &entry;
      best_rank = rank;
    }
  }
  return best;
}

std::optional<minor_units> pair_price(tariff const& prices, fare_journey const& j) {
  if (prices.pairs.empty()) {
    return std::nullopt;
  }
  auto const ride = [](pair_fare const& p) { return std::tuple{p.from, p.to, p.place_class}; };
  auto const rows = std::ranges::equal_range(
      prices.pairs, std::tuple{j.origin(), j.destination(), j.place_class}, {}, ride);
  auto const* const found = for_kind(rows, j.run, [](pair_fare const&) { return true; });
  j.record(&fare_trace::pair, found);
  return found != nullptr ? std::optional{found->amount} : std::nullopt;
}

// The table for the berth, else that for any place, else that of the dearest berth.
band_table const* table_for(tariff const& prices, fare_journey const& j) {
  using enum seat_position;
  auto const level = j.berth.value_or(other);
  for (auto const berth :
       {std::optional{level}, std::optional<seat_position>{}, std::optional{lower_berth},
        std::optional{middle_berth}, std::optional{upper_berth}}) {
    auto const* const table = for_kind(prices.bands, j.run, [&](band_table const& t) {
      return t.place_class == j.place_class && t.berth == berth;
    });
    if (table != nullptr) {
      return table;
    }
  }
  return nullptr;
}

std::optional<fare_parts> band_price(tariff const& prices, fare_journey const& j) {
  auto const* const table = table_for(prices, j);
  auto const metres = j.metres();
  if (table == nullptr || !metres) {
    return std::nullopt;
  }
  auto const km = (*metres + 999) / 1000;
  auto const row = std::ranges::lower_bound(table->rows, km, {}, &fare_band::km_to);
  if (row == table->rows.end() || km < row->km_from) {
    return std::nullopt;
  }
  j.record(&fare_trace::bands, table);
  j.record(&fare_trace::band, &*row);
  return row->parts;
}

std::optional<minor_units> rate_price(tariff const& prices, fare_journey const& j) {
  auto const* const rate = for_kind(prices.on(j.day).rates, j.run, [&](distance_rate const& r) {
    return r.place_class == j.place_class;
  });
  auto const metres = j.metres();
  if (rate == nullptr || !metres) {
    return std::nullopt;
  }
  j.record(&fare_trace::rate, rate);
  constexpr auto kMetresPer1000Km = std::int64_t{1'000'000};
  auto const exact = *metres * rate->minor_per_1000_km / kMetresPer1000Km;
  // Rounding must not make a priced journey free.
  auto const least = minor_units{
      rate->minor_per_1000_km > 0 || rate->minimum > minor_units{} ? prices.rounding_step : 0};
  return rounded(std::max({minor_units{exact}, rate->minimum, least}),
                 {.step = prices.rounding_step, .mode = rounding_mode::half_up});
}

// The areas of one end of the journey, and what their fares may be named by.
class end_areas {
 public:
  end_areas(tariff const& prices, station_id at, std::vector<bool> const& listed)
      : of_station_{std::ranges::equal_range(
            prices.station_areas, at, {}, &std::pair<station_id, std::int32_t>::first)},
        unlisted_{std::ranges::none_of(of_station_, [&](auto const& entry) {
          return listed[static_cast<std::size_t>(entry.second)];
        })} {}

  bool fit(std::int32_t wanted) const {
    if (wanted == kAnyArea) return true;
    if (wanted == kUnlistedArea) return unlisted_;
    return std::ranges::any_of(of_station_,
                               [&](auto const& entry) { return entry.second == wanted; });
  }

 private:
  std::ranges::subrange<std::vector<std::pair<station_id, std::int32_t>>::const_iterator>
      of_station_;
  bool unlisted_;
};

// The journey stops in each of the fare's areas and in no other. Stations without an area do not
// count.
bool fits_areas_visited(tariff const& prices, area_fare const& fare, fare_journey const& j) {
  if (fare.through.empty()) return true;
  auto visited = std::vector<bool>(fare.through.size());
  auto const visit = [&](auto const& leg) {
    for (auto i = std::to_underlying(leg.from); i <= std::to_underlying(leg.to); ++i) {
      auto const areas = std::ranges::equal_range(prices.station_areas, leg.run.calls[i].at, {},
                                                  &std::pair<station_id, std::int32_t>::first);
      auto covered = areas.empty();
      for (auto const& entry : areas) {
        if (auto const at = std::ranges::find(fare.through, entry.second);
            at != fare.through.end()) {
          visited[static_cast<std::size_t>(at - fare.through.begin())] = true;
          covered = true;
        }
      }
      if (!covered) return false;
    }
    return true;
  };
  return (j.legs.empty() ? visit(j) : std::ranges::all_of(j.legs, visit)) &&
         std::find(visited.begin(), visited.end(), false) == visited.end();
}

// GTFS compares timeframes with the date and the clock at the station.
bool fits_time(tariff const& prices,
               std::uint32_t group,
               timetable const& schedule,
               station_id station,
               instant moment) {
  auto const local =
      std::chrono::floor<seconds>(moment.time_since_epoch()) + schedule.utc_offset(station, moment);
  auto const day = std::chrono::floor<std::chrono::days>(local);
  auto const at = (local - day).count();
  auto const on = service_day{static_cast<std::int32_t>(day.count())};
  return std::ranges::any_of(prices.areas.timeframes[group], [&](fare_timeframe const& t) {
    return t.from_s <= at && at < t.until_s && t.days.runs_on(on);
  });
}

bool fits_times(tariff const& prices, area_fare const& f, fare_journey const& j) {
  if (!f.departs && !f.arrives) return true;
  if (!j.day) return false;
  return (!f.departs || fits_time(prices, *f.departs, j.schedule, j.origin(),
                                  j.legs.empty() ? j.schedule.departs_at(j.run, *j.day, j.from)
                                                 : j.legs.front().departs(j.schedule))) &&
         (!f.arrives || fits_time(prices, *f.arrives, j.schedule, j.destination(),
                                  j.legs.empty() ? j.schedule.arrives_at(j.run, *j.day, j.to)
                                                 : j.legs.back().arrives(j.schedule)));
}

// Calls `visit` with each area fare for the journey's places, routes and times.
template <typename Visit>
void visit_area_fares(tariff const& prices, fare_journey const& j, Visit visit) {
  auto const from = end_areas{prices, j.origin(), prices.listed_from};
  auto const to = end_areas{prices, j.destination(), prices.listed_to};
  for (auto const& f : prices.areas.fares) {
    if (from.fit(f.from) && to.fit(f.to) && fits_network(prices, f.network, j.run) &&
        (j.leg_groups.empty() || std::ranges::binary_search(j.leg_groups, f.leg_group)) &&
        fits_areas_visited(prices, f, j) && fits_times(prices, f, j)) {
      visit(f);
    }
  }
}

}  // namespace

bool fits_network(tariff const& prices, std::int32_t network, service const& run) {
  // Catalogues of release 0.1.0 store no route ids, and their networks list route names.
  auto const& route = run.route.empty() ? run.kind : run.route;
  auto const has = [&](std::vector<std::string> const& routes) {
    return std::ranges::binary_search(routes, route);
  };
  auto const& networks = prices.areas.networks;
  if (network == kUnlistedArea) return std::ranges::none_of(networks, has);
  return network == kAnyArea || has(networks[static_cast<std::size_t>(network)]);
}

std::optional<std::int64_t> fare_journey::metres() const {
  auto const begin = run.calls[std::to_underlying(from)].distance_m;
  auto const end = run.calls[std::to_underlying(to)].distance_m;
  if (!run.distance_usable || begin == kNoDistance || end == kNoDistance || end <= begin) {
    return std::nullopt;
  }
  return std::int64_t{end} - begin;
}

area_fare const* area_fare_for(tariff const& all,
                               fare_journey const& j,
                               passenger_type passenger,
                               std::string_view category) {
  auto const& prices = all.on(j.day);
  if (prices.areas.fares.empty()) {
    return nullptr;
  }
  auto const* best = static_cast<area_fare const*>(nullptr);
  visit_area_fares(prices, j, [&](area_fare const& f) {
    if (f.place_class.value_or(j.place_class) != j.place_class ||
        f.passenger.value_or(passenger) != passenger || f.category != category) {
      return;
    }
    // A fare made for this kind of passenger goes before one for anybody.
    auto const rank = [](area_fare const& a) {
      return std::tuple{-a.priority, !a.passenger.has_value(), a.amount};
    };
    if (best == nullptr || rank(f) < rank(*best)) {
      best = &f;
    }
  });
  return best;
}

std::vector<std::int32_t> leg_groups_for(tariff const& prices, fare_journey const& j) {
  auto out = std::vector<std::int32_t>{};
  visit_area_fares(prices.on(j.day), j, [&](area_fare const& f) {
    if (f.leg_group >= 0) {
      out.push_back(f.leg_group);
    }
  });
  std::ranges::sort(out);
  return out;
}

std::optional<fare_parts> base_fare(tariff const& all, fare_journey const& j) {
  auto const& prices = all.on(j.day);
  if (auto const pair = pair_price(prices, j)) {
    return whole(*pair);
  }
  if (auto const* const zone = area_fare_for(prices, j, passenger_type::adult)) {
    j.record(&fare_trace::area, zone);
    return whole(zone->amount);
  }
  if (auto const band = band_price(prices, j)) {
    return band;
  }
  if (auto const rate = rate_price(all, j)) {
    return whole(*rate);
  }
  return std::nullopt;
}

}  // namespace chepiao
