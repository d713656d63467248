#include "planning/catalog_drafts/price_timeline.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <memory>
#include <utility>

#include "catalog/fare/fare_periods.h"
#include "planning/catalog_drafts/source_values.h"

namespace chepiao {
namespace {

source_values records_of(std::string_view text, bool of_prices) {
  auto out = parse_source_values(text);
  std::erase_if(out,
                [&](auto const& each) { return is_price_table(each.first.first) != of_prices; });
  return out;
}

bool are_alike(fare_period const& a, fare_period const& b) {
  auto const is_same = [](auto const& x, auto const& y) {
    return x.first == y.first && x.second.json == y.second.json &&
           x.second.replaced == y.second.replaced;
  };
  return std::ranges::equal(parse_source_values(a.source_values),
                            parse_source_values(b.source_values), is_same) &&
         have_same_price_tables(*a.tables, *b.tables);
}

}  // namespace

price_timeline::price_timeline(catalog_bundle const& catalog) : periods{catalog.prices->earlier} {
  periods.push_back({.last_day = {std::numeric_limits<std::int32_t>::max()}, .tables = {}});
  set(latest(), catalog);
}

std::size_t price_timeline::split(service_day first_day) {
  auto const end = first_day + -1;
  auto before = std::ranges::lower_bound(periods, end, {}, &fare_period::last_day);
  if (before->last_day != end) {
    before = periods.insert(before, {end, before->tables, false, before->source_values});
  }
  return static_cast<std::size_t>(before - periods.begin()) + 1;
}

void price_timeline::set(std::size_t index, catalog_bundle const& catalog) {
  periods[index].tables = price_tables_of(*catalog.prices);
  periods[index].source_values = source_values_text(records_of(catalog.source_values, true));
}

void price_timeline::forget_replaced_prices(service_day today) {
  for (auto& period : periods) {
    auto records = parse_source_values(period.source_values);
    for (auto& [name, record] : records) {
      record.replaced.erase(record.replaced.begin(), record.replaced.upper_bound(today));
    }
    period.source_values = source_values_text(records);
  }
}

catalog_bundle price_timeline::catalog_in(std::size_t index, catalog_bundle catalog) const {
  auto prices = *catalog.prices;
  prices.earlier.clear();
  set_price_tables(prices, *periods[index].tables);
  catalog.prices = std::make_shared<tariff const>(std::move(prices));
  auto records = records_of(catalog.source_values, false);
  records.merge(parse_source_values(periods[index].source_values));
  catalog.source_values = source_values_text(records);
  return catalog;
}

catalog_bundle price_timeline::stored_in(catalog_bundle catalog, service_day from) const {
  catalog = catalog_in(latest(), std::move(catalog));
  auto prices = *catalog.prices;
  for (auto i = std::size_t{0}; i < latest(); ++i) {
    if (periods[i].last_day >= from &&
        (periods[i].is_own || !are_alike(periods[i], periods[i + 1]))) {
      prices.earlier.push_back(periods[i]);
    }
  }
  catalog.prices = std::make_shared<tariff const>(std::move(prices));
  return catalog;
}

}  // namespace chepiao
