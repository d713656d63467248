#include "planning/catalog_versions/fare_difference.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "catalog/fare/fare_periods.h"
#include "catalog/timetable/english_name.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_versions/bundle_files.h"

namespace chepiao {
namespace {

std::string class_and_kind(timetable const& schedule, place_class_id id, std::string const& kind) {
  auto const& code = schedule.place_classes.at(position(id)).code;
  return kind.empty() ? code : fmt::format("{} ({})", code, kind);
}

changed_item pair_item(timetable const& schedule, pair_fare const& fare) {
  auto const& from = schedule.stations.at(position(fare.from));
  auto const& to = schedule.stations.at(position(fare.to));
  auto const label = [&](std::string const& origin, std::string const& destination) {
    return fmt::format("{} – {}, {}", origin, destination,
                       class_and_kind(schedule, fare.place_class, fare.kind));
  };
  return {.name = label(from.name, to.name),
          .key = fmt::format("{}/{}", from.code, to.code),
          .name_en = label(english_name(from), english_name(to))};
}

// Both lists are sorted by pair_key.
void compare_pairs(catalog_bundle const& from, catalog_bundle const& to, changed_items& out) {
  using enum changed_item::kind;
  auto const& before = from.prices->pairs;
  auto const& after = to.prices->pairs;
  auto a = before.begin();
  auto b = after.begin();
  while (a != before.end() || b != after.end()) {
    auto const in_before = a != before.end() && (b == after.end() || pair_key(*a) <= pair_key(*b));
    auto const in_after = b != after.end() && (a == before.end() || pair_key(*b) <= pair_key(*a));
    if (!in_before || !in_after || a->amount != b->amount) {
      auto item = changed_item{};
      if (!out.is_full()) {  // an import may change a million fares, and the rest are only counted
        item = in_after ? pair_item(*to.schedule, *b) : pair_item(*from.schedule, *a);
      }
      item.change = !in_after ? removed : in_before ? changed : added;
      item.amount_before = in_before ? std::optional{a->amount} : std::nullopt;
      item.amount_after = in_after ? std::optional{b->amount} : std::nullopt;
      if (item.change == changed) {
        item.fields = {"amount"};
      }
      out.add(std::move(item));
    }
    a += in_before ? 1 : 0;
    b += in_after ? 1 : 0;
  }
}

// "areas", with the lines that a fare is limited to.
std::string area_fare_name(catalog_bundle const& catalog, area_fare const& fare) {
  auto lines = std::set<std::string>{};
  for (auto const& [id, route] : catalog.schedule->routes) {
    if (fare.network >= 0 &&
        std::ranges::binary_search(
            catalog.prices->areas.networks[static_cast<std::size_t>(fare.network)], id)) {
      lines.insert(route.name());
    }
  }
  return lines.empty() ? "areas" : fmt::format("areas: {}", fmt::join(lines, ", "));
}

// Area fares have no keys, so each step from one amount to another is listed once.
bool add_area_amounts(catalog_bundle const& from, catalog_bundle const& to, changed_items& out) {
  auto const& before = from.prices->areas.fares;
  auto const& after = to.prices->areas.fares;
  auto const ride = [](area_fare const& f) {
    return std::tie(f.from, f.to, f.place_class, f.passenger);
  };
  auto const compared = std::ranges::equal(before, after, {}, ride, ride) ? after.size() : 0;
  auto steps = std::set<std::tuple<std::int32_t, minor_units, minor_units>>{};
  for (auto i = std::size_t{0}; i < compared; ++i) {
    if (before[i].amount != after[i].amount &&
        steps.emplace(after[i].network, before[i].amount, after[i].amount).second) {
      out.add({.change = changed_item::kind::changed,
               .name = area_fare_name(to, after[i]),
               .fields = {"amount"},
               .amount_before = before[i].amount,
               .amount_after = after[i].amount});
    }
  }
  return !steps.empty();
}

void add_new_periods(tariff const& before, tariff const& after, changed_items& out) {
  for (auto const& each : after.earlier) {
    if (std::ranges::count(before.earlier, each.last_day, &fare_period::last_day) == 0) {
      out.add({.change = changed_item::kind::added,
               .name = "prices from: " + to_text(each.last_day + 1)});
    }
  }
}

// The other tables by name, each as the encoding of a tariff that holds nothing else.
std::map<std::string, std::vector<std::byte>> encoded_tables(catalog_bundle const& bundle) {
  auto const& prices = *bundle.prices;
  auto const nothing = encode_tariff(tariff{});
  auto out = std::map<std::string, std::vector<std::byte>>{};
  auto const add = [&]<typename Part>(std::string const& name, Part tariff::* part, Part value) {
    auto alone = tariff{};
    alone.*part = std::move(value);
    if (auto const bytes = encode_tariff(alone); bytes != nothing) {
      out[name].insert(out[name].end(), bytes.begin(), bytes.end());
    }
  };
  for (auto const& each : prices.rates) {
    add("rate: " + class_and_kind(*bundle.schedule, each.place_class, each.kind), &tariff::rates,
        std::vector{each});
  }
  for (auto const& each : prices.bands) {
    add("bands: " + class_and_kind(*bundle.schedule, each.place_class, each.kind), &tariff::bands,
        std::vector{each});
  }
  add("areas", &tariff::areas, prices.areas);
  add("multipliers", &tariff::multipliers, prices.multipliers);
  auto reductions = prices.passengers;
  std::erase_if(reductions, [](passenger_rate const& rate) { return rate.percent == 100; });
  std::ranges::sort(reductions, {}, &passenger_rate::type);
  add("passenger types", &tariff::passengers, std::move(reductions));
  add("passenger rules", &tariff::rules, prices.rules);
  add("executed prices", &tariff::executed, prices.executed);
  add("rounding", &tariff::rounding_step, prices.rounding_step);
  return out;
}

void compare_tables(catalog_bundle const& from, catalog_bundle const& to, changed_items& out) {
  using enum changed_item::kind;
  auto const before = encoded_tables(from);
  auto const after = encoded_tables(to);
  auto const has_area_amounts = add_area_amounts(from, to, out);
  for (auto const& [name, bytes] : after) {
    if (name == "areas" && has_area_amounts) continue;
    if (auto const old = before.find(name); old == before.end() || old->second != bytes) {
      out.add({.change = old == before.end() ? added : changed, .name = name});
    }
  }
  for (auto const& [name, bytes] : before) {
    if (!after.contains(name)) {
      out.add({.change = removed, .name = name});
    }
  }
  compare_pairs(from, to, out);
}

catalog_bundle with_prices_on(catalog_bundle catalog, service_day day) {
  catalog.prices = price_tables_of(catalog.prices->on(day));
  return catalog;
}

// The items of a period before the latest end in "≤ 2027-01-17".
void compare_periods(catalog_bundle const& from, catalog_bundle const& to, changed_items& out) {
  auto const& before = from.prices->earlier;
  auto const& after = to.prices->earlier;
  auto ends = std::set<service_day>{};
  for (auto const& each : after) ends.insert(each.last_day);
  for (auto const& each : before) {  // those before the first have passed
    if (!after.empty() && each.last_day > after.front().last_day) ends.insert(each.last_day);
  }
  for (auto const day : ends) {
    auto const listed = out.listed.size();
    compare_tables(with_prices_on(from, day), with_prices_on(to, day), out);
    for (auto& item : std::span{out.listed}.subspan(listed)) {
      auto const mark = fmt::format(
          "{} ≤ {}", item.key.empty() && !item.name.contains(':') ? ":" : "", to_text(day));
      item.name += mark;
      if (!item.name_en.empty()) item.name_en += mark;
    }
  }
}

}  // namespace

changed_items fare_difference(catalog_bundle const& from, catalog_bundle const& to) {
  auto out = changed_items{};
  if (from.prices != to.prices) {
    compare_periods(from, to, out);
    add_new_periods(*from.prices, *to.prices, out);
    compare_tables(from, to, out);
  }
  return out;
}

}  // namespace chepiao
