#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/export/gtfs_export_parts.h"
#include "catalog/timetable/position.h"
#include "platform/text/amount_text.h"

namespace chepiao {
namespace {

// Bounds on the time and the size of the fares. A unit of work is one row of a tariff looked at.
constexpr auto kGtfsFareWorkMax = std::uint64_t{2'000'000'000};
constexpr auto kGtfsFareRulesMax = std::size_t{200'000};

bool has_fixed_prices(tariff const& prices) {
  auto const is_timed = [](area_fare const& fare) { return fare.departs || fare.arrives; };
  auto const is_for_adults = [](passenger_rule const& r) {
    return r.type == passenger_type::adult;
  };
  return !prices.assumed && prices.multipliers.empty() &&
         std::ranges::none_of(prices.areas.fares, is_timed) &&
         std::ranges::none_of(prices.rules, is_for_adults);
}

bool is_within_work(catalog_bundle const& bundle, exported_trips const& exported) {
  auto const& prices = *bundle.prices;
  auto const each =
      std::uint64_t{100} + prices.areas.fares.size() + prices.rates.size() + prices.bands.size();
  auto work = std::uint64_t{0};
  for (auto const& trip : exported.trips) {
    auto const stops = trip.run->calls.size();
    work += stops * stops / 2 * bundle.schedule->formation_of(*trip.run).classes.size() * each;
    if (work > kGtfsFareWorkMax) {
      return false;
    }
  }
  return true;
}

std::optional<minor_units> lowest_adult_price(catalog_bundle const& bundle,
                                              service const& run,
                                              std::uint16_t from,
                                              std::uint16_t to) {
  auto lowest = std::optional<minor_units>{};
  for (auto const& seats : bundle.schedule->formation_of(run).classes) {
    auto const price = price_of(*bundle.prices, *bundle.schedule, run, stop_index{from},
                                stop_index{to}, seats.place_class, passenger_type::adult);
    if (price) {
      lowest = std::min(*price, lowest.value_or(*price));
    }
  }
  return lowest;
}

// By route, origin and destination. No price where the trains of a route do not agree on one.
using route_prices =
    std::map<std::tuple<std::string, station_id, station_id>, std::optional<minor_units>>;

void add_prices(catalog_bundle const& bundle, service const& run, route_prices& out) {
  auto const route = gtfs_route_id(run);
  for (auto to = std::uint16_t{1}; to <= run.segments(); ++to) {
    for (auto from = std::uint16_t{0}; from < to && out.size() <= kGtfsFareRulesMax; ++from) {
      if (run.calls[from].boards && run.calls[to].alights) {
        auto const price = lowest_adult_price(bundle, run, from, to);
        auto& known =
            out.try_emplace({route, run.calls[from].at, run.calls[to].at}, price).first->second;
        known = known == price ? price : std::nullopt;
      }
    }
  }
}

}  // namespace

bool export_gtfs_fares(catalog_bundle const& bundle,
                       exported_trips const& exported,
                       export_files& files) {
  if (!has_fixed_prices(*bundle.prices) || !is_within_work(bundle, exported)) {
    return false;
  }
  auto prices = route_prices{};
  auto agencies = std::map<std::string, std::string_view>{};  // by route
  for (auto const& trip : exported.trips) {
    add_prices(bundle, *trip.run, prices);
    agencies.emplace(gtfs_route_id(*trip.run), gtfs_agency_id(*bundle.schedule, *trip.run));
  }
  if (prices.size() > kGtfsFareRulesMax) {
    return false;
  }
  auto const& schedule = *bundle.schedule;
  auto fares =
      csv_table{"fare_attributes.txt",
                {"fare_id", "price", "currency_type", "payment_method", "transfers", "agency_id"}};
  auto rules = csv_table{"fare_rules.txt", {"fare_id", "route_id", "origin_id", "destination_id"}};
  auto ids = std::set<std::string>{};
  for (auto const& [journey, price] : prices) {
    if (!price) {
      continue;
    }
    auto const& [route, from, to] = journey;
    auto const agency = agencies.at(route);
    auto const id =
        fmt::format("fare{}{}", count(*price),
                    agency == agencies.begin()->second ? "" : fmt::format(":{}", agency));
    if (ids.insert(id).second) {
      // Paid before boarding, and without transfers.
      fares.add({id, amount_text(*price, schedule.money), schedule.money.text(), "1", "0", agency});
    }
    rules.add(
        {id, route, schedule.stations[position(from)].code, schedule.stations[position(to)].code});
  }
  fares.write_if_filled(files);
  rules.write_if_filled(files);
  return !ids.empty();
}

}  // namespace chepiao
