#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/export/gtfs_export_parts.h"
#include "catalog/fare/base_fare.h"
#include "catalog/fare/products.h"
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

// Fares v1 have neither joins nor prices for a transfer, and the export lists no zones on the way.
bool has_publishable_transfers(area_tables const& areas) {
  auto const is_through = [](transfer_fare const& rule) {
    return rule.costs == transfer_fare::sum::through &&
           (rule.duration_max_s < 0 ||
            rule.measured == transfer_fare::clock::departure_to_departure);
  };
  auto const depends_on_way = [](area_fare const& fare) {
    return fare.leg_group >= 0 && !fare.through.empty();
  };
  return !areas.has_transfer_fares() ||
         (areas.joins.empty() && std::ranges::all_of(areas.transfers, is_through) &&
          std::ranges::none_of(areas.fares, depends_on_way));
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

struct published_fare {
  minor_units standard_price{};
  transfer_fare const* transfers = nullptr;  // null: it includes none
  friend bool operator==(published_fare const&, published_fare const&) = default;

  // The column has no value for three or more but "any number".
  std::string transfers_cell() const {
    auto const most = transfers != nullptr ? transfers->count_max : 0;
    return most < 0 || most > 2 ? "" : std::to_string(most);
  }
  std::string duration_cell() const {
    return transfers != nullptr && transfers->duration_max_s >= 0
               ? std::to_string(transfers->duration_max_s)
               : "";
  }
};

transfer_fare const* included_transfers(tariff const& prices, fare_journey const& ride) {
  auto const& rules = prices.areas.transfers;
  auto const* const row =
      rules.empty() ? nullptr : area_fare_for(prices, ride, passenger_type::adult);
  auto const found = row != nullptr
                         ? std::ranges::find(rules, row->leg_group, &transfer_fare::from_group)
                         : rules.end();
  return found != rules.end() ? &*found : nullptr;
}

std::optional<published_fare> lowest_adult_price(catalog_bundle const& bundle,
                                                 service const& run,
                                                 stop_index from,
                                                 stop_index to) {
  auto const& schedule = *bundle.schedule;
  auto lowest = std::optional<published_fare>{};
  for (auto const& seats : schedule.formation_of(run).classes) {
    auto const price =
        price_of(*bundle.prices, schedule, run, from, to, seats.place_class, passenger_type::adult);
    if (price && (!lowest || *price < lowest->standard_price)) {
      lowest = published_fare{
          *price,
          included_transfers(*bundle.prices, {schedule, run, from, to, seats.place_class, {}, {}})};
    }
  }
  return lowest;
}

// By route, origin and destination. No price where the trains of a route do not agree on one.
using route_prices =
    std::map<std::tuple<std::string, station_id, station_id>, std::optional<published_fare>>;

void add_prices(catalog_bundle const& bundle, exported_trip const& trip, route_prices& out) {
  auto const& run = *trip.run;
  auto const& route = trip.route_id;
  for (auto to = std::uint16_t{1}; to <= run.segments(); ++to) {
    for (auto from = std::uint16_t{0}; from < to && out.size() <= kGtfsFareRulesMax; ++from) {
      if (run.calls[from].boards && run.calls[to].alights) {
        auto const price = lowest_adult_price(bundle, run, stop_index{from}, stop_index{to});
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
  if (!has_fixed_prices(*bundle.prices) || !has_publishable_transfers(bundle.prices->areas) ||
      !is_within_work(bundle, exported)) {
    return false;
  }
  auto prices = route_prices{};
  auto agencies = std::map<std::string, std::string_view>{};  // by route
  for (auto const& trip : exported.trips) {
    add_prices(bundle, trip, prices);
    agencies.emplace(trip.route_id, gtfs_agency_id(*bundle.schedule, *trip.run));
  }
  if (prices.size() > kGtfsFareRulesMax) {
    return false;
  }
  auto const& schedule = *bundle.schedule;
  auto fares =
      csv_table{"fare_attributes.txt",
                {"fare_id", "price", "currency_type", "payment_method", "transfers", "agency_id"},
                {"transfer_duration"}};
  auto const products = product_book::parse(bundle.products, "products.toml");
  auto rules = csv_table{"fare_rules.txt", {"fare_id", "route_id", "origin_id", "destination_id"}};
  auto ids = std::set<std::string>{};
  for (auto const& [journey, fare] : prices) {
    if (!fare) {
      continue;
    }
    auto const& [route, from, to] = journey;
    auto const agency = agencies.at(route);
    auto const price = product_price(products.default_fare(), *bundle.prices, fare->standard_price);
    auto const id = fmt::format(
        "fare{}{}{}", count(price),
        fare->transfers != nullptr ? fmt::format("t{}", fare->transfers->from_group) : "",
        agency == agencies.begin()->second ? "" : fmt::format(":{}", agency));
    if (ids.insert(id).second) {
      // Paid before boarding.
      fares.add({id, amount_text(price, schedule.money), schedule.money.text(), "1",
                 fare->transfers_cell(), agency, fare->duration_cell()});
    }
    rules.add(
        {id, route, schedule.stations[position(from)].code, schedule.stations[position(to)].code});
  }
  fares.write_if_filled(files);
  rules.write_if_filled(files);
  return !ids.empty();
}

}  // namespace chepiao
