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

namespace chepiao {
namespace {

// As area_tables::networks names it.
std::string const& network_member(service const& run) {
  return run.route.empty() ? run.kind : run.route;
}

// Route ids may change with each edition, so a route belongs where most of its trains did.
void follow_routes(area_tables& areas, timetable const& previous, imported const& feed) {
  auto votes = std::map<std::string, std::map<std::string, int>>{};
  for (auto const& old : previous.services) {
    auto const heir = feed.heirs.find(old.id);
    auto const is_renumbered = heir != feed.heirs.end() && heir->second.days_later != 0;
    auto const* const next = feed.schedule.find(is_renumbered ? heir->second.id : old.id);
    if (!old.calls.empty() && next != nullptr) {
      ++votes[network_member(*next)][network_member(old)];
    }
  }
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
  auto amounts = std::map<
      std::tuple<std::int32_t, std::optional<place_class_id>, std::optional<passenger_type>>,
      minor_units>{};
  auto const contradicts = [&](area_fare const& f) {
    return amounts.try_emplace({f.network, f.place_class, f.passenger}, f.amount).first->second !=
           f.amount;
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

bool can_keep_fares(catalog_bundle const& in_force, timetable const& next) {
  return has_prices(*in_force.prices) && next.money == in_force.schedule->money;
}

tariff with_kept_passenger_types(tariff next, tariff const& in_force) {
  if (!in_force.categories.empty() && next.categories.empty() &&
      (next.assumed || next.passengers.empty())) {
    next.passengers = in_force.passengers;
    next.categories = in_force.categories;
  }
  return next;
}

tariff with_kept_fares(supplied_fares supplied, catalog_bundle const& in_force, imported& feed) {
  auto const& old = *in_force.prices;
  auto own = std::move(supplied.tables).value_or(tariff{});
  if (old.assumed && has_prices(own)) {
    return with_kept_passenger_types(std::move(own), old);
  }
  if (!old.assumed &&
      (own.assumed || (lacks_conditions(own.areas) && !lacks_conditions(old.areas)))) {
    own = {};
    supplied.has_rules = false;
  }
  auto out = old;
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
    follow_routes(out.areas, *in_force.schedule, feed);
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
