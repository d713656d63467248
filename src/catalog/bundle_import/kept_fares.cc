#include "catalog/bundle_import/kept_fares.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "catalog/bundle/presets.h"
#include "catalog/fare/assumed_tariff.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/lines.h"

namespace chepiao {
namespace {

// As area_tables::networks names it.
std::string const& network_member(service const& run) {
  return run.route.empty() ? run.kind : run.route;
}

using route_votes = std::map<std::string, std::map<std::string, int>>;

// For each route, the previous ones that its services had. A line has the last word.
route_votes votes_between(timetable const& previous, timetable const& next) {
  auto out = route_votes{};
  auto heirs = std::map<std::string_view, service const*>{};
  for (auto const& run : next.services) {
    if (!run.calls.empty()) heirs.emplace(usual_lasting_key(run), &run);
  }
  for (auto const& old : previous.services) {
    if (auto const heir = heirs.find(usual_lasting_key(old));
        !old.calls.empty() && heir != heirs.end()) {
      ++out[network_member(*heir->second)][network_member(old)];
    }
  }
  for (auto const& [id, route] : next.routes) {
    if (auto const* const old = find_line(previous, route.line)) {
      out[id] = {{old->id, 1}};
    }
  }
  return out;
}

void follow_votes(area_tables& areas, route_votes const& votes) {
  for (auto& members : areas.networks) {
    auto const before = std::set<std::string>{members.begin(), members.end()};
    std::erase_if(members, [&](std::string const& id) { return votes.contains(id); });
    for (auto const& [id, origins] : votes) {
      auto const most =
          std::ranges::max_element(origins, {}, [](auto const& each) { return each.second; });
      if (before.contains(most->first)) {
        members.push_back(id);
      }
    }
  }
}

// Without its rules, every fare of a GTFS feed applies to every journey, and the cheapest wins.
bool lacks_conditions(area_tables const& areas) {
  auto const has_conditions = [](area_fare const& f) {
    return f.from >= 0 || f.to >= 0 || f.departs || f.arrives || !f.through.empty();
  };
  auto amounts = std::map<std::tuple<std::int32_t, std::optional<place_class_id>,
                                     std::optional<passenger_type>, std::string>,
                          minor_units>{};
  auto const contradicts = [&](area_fare const& f) {
    return amounts.try_emplace({f.network, f.place_class, f.passenger, f.category}, f.amount)
               .first->second != f.amount;
  };
  return std::ranges::none_of(areas.fares, has_conditions) &&
         std::ranges::any_of(areas.fares, contradicts);
}

void add_rates_of_new_classes(tariff& estimated, timetable const& previous, timetable const& next) {
  for (auto const& rate : assumed_tariff(next).rates) {
    if (std::to_underlying(rate.place_class) >= previous.place_classes.size()) {
      estimated.rates.push_back(rate);
    }
  }
}

}  // namespace

void follow_routes(tariff& prices, timetable const& previous, timetable const& next) {
  if (!prices.areas.networks.empty()) {
    follow_votes(prices.areas, votes_between(previous, next));
    prices.build_index();
  }
}

bool can_keep_fares(catalog_bundle const& in_force, timetable const& next) {
  return has_prices(*in_force.prices) && next.money == in_force.schedule->money;
}

std::set<std::string, std::less<>> supplied_fares::table_names() const {
  auto out = std::set<std::string, std::less<>>{};
  auto const add = [&](char const* name, bool has_it) {
    if (has_it) out.emplace(name);
  };
  if (tables && !tables->assumed) {
    auto const has_all = has_all_prices && has_prices(*tables);
    add("fares.csv", has_all || !tables->pairs.empty());
    add("rates.csv", has_all || !tables->rates.empty());
    add("bands.csv", has_all || !tables->bands.empty());
    add("area_fares.csv", has_all || !tables->areas.fares.empty());
    add("passengers.csv", !tables->passengers.empty() || !tables->categories.empty());
    add("fares.toml", has_rules);
  }
  return out;
}

tariff with_passenger_types_of(tariff prices, tariff const& other) {
  if (!other.passengers.empty() || !other.categories.empty()) {
    prices.passengers = other.passengers;
    prices.categories = other.categories;
  }
  return prices;
}

tariff with_kept_passenger_types(tariff next, tariff const& in_force) {
  if (!in_force.categories.empty() && next.categories.empty() &&
      (next.assumed || next.passengers.empty())) {
    next.passengers = in_force.passengers;
    next.categories = in_force.categories;
  }
  return next;
}

bool are_worse_than(supplied_fares const& supplied, tariff const& old) {
  auto const& own = supplied.tables;
  return own && !old.assumed &&
         (own->assumed || (lacks_conditions(own->areas) && !lacks_conditions(old.areas)));
}

tariff with_kept_fares(supplied_fares supplied, catalog_bundle const& in_force, imported& feed) {
  auto const& old = *in_force.prices;
  auto own = std::move(supplied.tables).value_or(tariff{});
  if (old.assumed && has_prices(own)) {
    return with_kept_passenger_types(std::move(own), old);
  }
  auto out = old;
  out.earlier = std::move(own.earlier);
  auto kept = std::vector<std::string_view>{};
  auto const replaces_prices = supplied.has_all_prices && has_prices(own);
  auto const take = [&](auto table, std::string_view name, bool is_replaced) {
    if (is_replaced || !(own.*table).empty()) {
      out.*table = std::move(own.*table);
    } else if (!(old.*table).empty()) {
      kept.push_back(name);
    }
  };
  take(&tariff::pairs, "fares between stations", replaces_prices);
  take(&tariff::rates, "rates by distance", replaces_prices);
  take(&tariff::bands, "distance bands", replaces_prices);
  // passengers.csv has both, so either replaces both.
  auto const has_types = !own.passengers.empty() || !own.categories.empty();
  take(&tariff::passengers, "discounts", has_types);
  // The preset's own types are not worth a note.
  take(&tariff::categories, "passenger types",
       has_types || old.categories == read_preset(in_force.preset).categories);
  take(&tariff::multipliers, "multipliers", supplied.has_rules);
  take(&tariff::rules, "passenger rules", supplied.has_rules);
  if (replaces_prices || !own.areas.fares.empty()) {
    out.areas = std::move(own.areas);
    out.version = own.version;
  } else if (!old.areas.fares.empty()) {
    kept.emplace_back("fares between areas");
    follow_routes(out, *in_force.schedule, feed.schedule);
  } else if (!own.areas.areas.empty()) {
    out.areas.areas = std::move(own.areas.areas);  // products use them too
  }
  if (supplied.has_rules) {
    out.rounding_step = own.rounding_step;
    out.executed = own.executed;
  }
  if (out.assumed) {
    add_rates_of_new_classes(out, *in_force.schedule, feed.schedule);
  } else if (!kept.empty()) {
    feed.report.note({"", 0, "fares_kept",
                      fmt::format("the source has no usable {}, so those in force stay",
                                  fmt::join(kept, ", "))});
  }
  out.build_index();
  return out;
}

}  // namespace chepiao
