#include "planning/catalog_versions/fare_difference.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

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

// Area fares have no names, so each step from one amount to another is listed once.
bool add_area_amounts(area_tables const& before, area_tables const& after, changed_items& out) {
  auto const ride = [](area_fare const& f) {
    return std::tie(f.from, f.to, f.place_class, f.passenger);
  };
  auto steps = std::set<std::pair<minor_units, minor_units>>{};
  if (std::ranges::equal(before.fares, after.fares, {}, ride, ride)) {
    for (auto i = std::size_t{0}; i < before.fares.size(); ++i) {
      if (before.fares[i].amount != after.fares[i].amount) {
        steps.emplace(before.fares[i].amount, after.fares[i].amount);
      }
    }
  }
  for (auto const& [was, is] : steps) {
    out.add({.change = changed_item::kind::changed,
             .name = "areas",
             .fields = {"amount"},
             .amount_before = was,
             .amount_after = is});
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

}  // namespace

changed_items fare_difference(catalog_bundle const& from, catalog_bundle const& to) {
  using enum changed_item::kind;
  auto out = changed_items{};
  if (from.prices == to.prices) {
    return out;
  }
  auto const before = encoded_tables(from);
  auto const after = encoded_tables(to);
  add_new_periods(*from.prices, *to.prices, out);
  auto const has_area_amounts = add_area_amounts(from.prices->areas, to.prices->areas, out);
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
  return out;
}

}  // namespace chepiao
