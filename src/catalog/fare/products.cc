#include "catalog/fare/products.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/fare/passenger_fare.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/name_pattern.h"
#include "catalog/timetable/station_places.h"
#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

bool is_listed(std::vector<std::string> const& list, std::string_view value) {
  return list.empty() || std::ranges::find(list, value) != list.end();
}

bool fits_any_pattern(std::vector<std::string> const& patterns, std::string const& text) {
  return patterns.empty() || std::ranges::any_of(patterns, [&](std::string const& pattern) {
           return fits_pattern(pattern, text);
         });
}

// A pass keeps the codes that it was sold with, which count unless another station has taken them.
bool names_station(ride_scope const& scope, timetable const& schedule, station_id id) {
  auto const& place = *schedule.find(id);
  return std::ranges::binary_search(scope.stations, place.code) ||
         std::ranges::any_of(place.former_codes, [&](std::string const& code) {
           return std::ranges::binary_search(scope.stations, code) &&
                  !schedule.station_by_code(code);
         });
}

bool has_day(day_range const& range, service_day day) {
  return range.from <= day && day <= range.until;
}

}  // namespace

product product_book::standard_fare() {
  return {.name = {std::string{kStandardFare}, "标准票", "Standard"}, .percent = 100};
}

product_book const& product_book::plain() {
  static auto const kPlain = product_book{};
  return kPlain;
}

product const* product_book::find(std::string_view code, product_kind kind) const {
  auto const found = std::ranges::find_if(
      products, [&](product const& each) { return each.kind == kind && each.name.code == code; });
  return found == products.end() ? nullptr : &*found;
}

bool product_book::boards_without_reservation(std::string_view pass_code) const {
  auto const* const pass = find(pass_code, product_kind::pass);
  return pass != nullptr && pass->pass.boards_without_reservation;
}

void product_book::bind(timetable const& schedule, tariff const& prices) {
  for (auto& each : products) {
    auto& rides = each.conditions.rides;
    auto const& areas = each.conditions.areas;
    for (auto const& area : prices.areas.areas) {
      if (std::ranges::find(areas, area.name) == areas.end()) {
        continue;
      }
      for (auto const id : area.stations) {
        if (auto const* const at = schedule.find(id)) {
          rides.stations.push_back(at->code);
        }
      }
    }
    std::ranges::sort(rides.stations);
    rides.stations.erase(std::ranges::unique(rides.stations).begin(), rides.stations.end());
    each.is_on_sale = each.is_on_sale && (areas.empty() || !rides.stations.empty());
  }
}

bool is_in_scope(ride_scope const& scope, product_ride const& ride) {
  auto const has_stop = [&](stop_index stop) {
    auto const at = ride.run.calls[std::to_underlying(stop)].at;
    auto const is_named = [&](station_id id) { return names_station(scope, ride.schedule, id); };
    return is_named(at) || std::ranges::any_of(places_of(ride.schedule).members_of(at), is_named);
  };
  auto const fits_number = [&](std::string const& number) {
    return fits_any_pattern(scope.numbers, number);
  };
  return fits_kinds(scope.kinds, ride.run) &&
         (scope.numbers.empty() || std::ranges::any_of(ride.run.numbers, fits_number)) &&
         is_listed(scope.classes,
                   ride.schedule.place_classes[std::to_underlying(ride.place_class)].code) &&
         (scope.stations.empty() || (has_stop(ride.from) && has_stop(ride.to)));
}

bool is_on_sale(product const& what, product_sale const& sale) {
  auto const& wanted = what.conditions;
  // A late train may still be sold on the day after its day of travel.
  auto const is_early_enough =
      wanted.days_ahead_min == 0 || sale.travel_day - sale.sold_on >= wanted.days_ahead_min;
  return what.is_on_sale && is_early_enough && has_day(wanted.sold, sale.sold_on) &&
         has_day(wanted.travel, sale.travel_day) && is_listed(wanted.channels, sale.channel) &&
         (sale.passenger_type.empty() || is_listed(wanted.passenger_types, sale.passenger_type));
}

bool is_offered(product const& what, product_ride const& ride, product_sale const& sale) {
  return is_on_sale(what, sale) && is_in_scope(what.conditions.rides, ride);
}

minor_units product_price(product const& what, tariff const& prices, minor_units fare) {
  return share_of_fare(prices, fare, what.percent) + what.amount;
}

std::string_view kind_name(product_kind kind) {
  constexpr auto kNames = std::to_array<std::string_view>({"fare", "extra", "pass", "gift_card"});
  return enum_entry(kNames, kind);
}

std::string_view category_name(extra_category category) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"other", "luggage", "bicycle", "pet", "wheelchair", "seat_choice"});
  return enum_entry(kNames, category);
}

}  // namespace chepiao
