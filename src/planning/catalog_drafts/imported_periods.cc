#include "planning/catalog_drafts/imported_periods.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "catalog/bundle_import/kept_fares.h"
#include "catalog/fare/fare_periods.h"
#include "catalog/fare/native_tariff.h"
#include "planning/catalog_drafts/dated_prices.h"
#include "planning/catalog_drafts/entity_json.h"

namespace chepiao {
namespace {

using shared_tables = std::shared_ptr<tariff const>;

class period_maker {
 public:
  period_maker(catalog_bundle const& next,
               base_catalog const& in_force,
               renamed_entities const& renamed,
               service_day today)
      : next_{next}, in_force_{in_force}, renamed_{renamed}, today_{today} {}

  // `start` is the first day of the source's prices; none if it has none.
  std::vector<fare_period> make(std::optional<service_day> start, bool keeps_own) && {
    add_before(start, keeps_own, std::nullopt);
    return without_repeats(*next_.prices);
  }

  // The source's prices last until `end`, and those in force then go on.
  tariff make_until(service_day start, service_day end, bool keeps_own) && {
    auto out = *next_.prices;
    set_price_tables(out, *carried(in_force_.prices()));
    add_before(start, keeps_own, end);
    add({end, price_tables_of(*next_.prices)});
    for (auto const& period : in_force_.prices().earlier) {
      add({period.last_day, carried(*period.tables), period.is_own});
    }
    out.earlier = without_repeats(out);
    return out;
  }

 private:
  void add_before(std::optional<service_day> start,
                  bool keeps_own,
                  std::optional<service_day> end) {
    for (auto const& period : in_force_.prices().earlier) {
      if (!start || period.last_day < *start) {
        add({period.last_day, carried(*period.tables), period.is_own});
        continue;
      }
      add({*start + -1, carried(*period.tables)});
      if (period.is_own && keeps_own) {
        add({std::min(period.last_day, end.value_or(period.last_day)), rebased(period), true});
      }
    }
    if (start) add({*start + -1, carried(in_force_.prices())});
  }

  std::vector<fare_period> without_repeats(tariff const& latest) {
    while (!made_.empty() && !made_.back().is_own &&
           have_same_price_tables(*made_.back().tables, latest)) {
      made_.pop_back();
    }
    return std::move(made_);
  }

  void add(fare_period period) {
    if (period.last_day >= today_ && (made_.empty() || period.last_day > made_.back().last_day)) {
      made_.push_back(std::move(period));
    }
  }

  shared_tables carried(tariff const& tables) const {
    auto out = *price_tables_of(tables);
    follow_routes(out, in_force_.schedule(), *next_.schedule);
    return std::make_shared<tariff const>(std::move(out));
  }

  // The new prices, without the changes that the operator has scheduled for later.
  shared_tables rebased(fare_period const& period) const {
    auto const before = with_price_tables(in_force_.bundle, period.tables);
    auto const after = base_catalog{next_};
    auto changes = std::vector<price_change>{};
    for (auto const& [name, source] : in_force_.source()) {
      auto const& of = collection_named(name.first);
      auto value = is_price_table(name.first) ? of.read(before, name.second) : entity_value{};
      if (!is_price_table(name.first) || value == of.read(in_force_, name.second)) continue;
      auto key = renamed_(of, name.second);
      // Until then the price was the source's, and it follows the source.
      auto const now = after.source().find({name.first, key});
      if (json_text_of(value) == source.json && now != after.source().end()) {
        value = value_of_edit({now->second.json, {}});
      } else {
        value = renamed_(of, std::move(value));
      }
      changes.push_back({&of, std::move(key), std::move(value)});
    }
    return changed_tables(with_price_tables(next_, price_tables_of(*next_.prices)), changes);
  }

  catalog_bundle const& next_;
  base_catalog const& in_force_;
  renamed_entities const& renamed_;
  service_day today_;
  std::vector<fare_period> made_;
};

bool has_supplied_prices(imported_bundle const& made) {
  return std::ranges::any_of(made.supplied, [](std::string const& file) {
    return file == "fares.csv" || file == "rates.csv" || file == "bands.csv" ||
           file == "area_fares.csv";
  });
}

}  // namespace

bool has_later_prices(imported_bundle const& made) {
  return made.later_edition_from && has_supplied_prices(made) &&
         made.bundle.prices->earlier.empty();
}

void date_imported_prices(imported_bundle& made,
                          base_catalog const& in_force,
                          renamed_entities const& renamed,
                          import_request const& request) {
  auto const& old = in_force.prices();
  auto const& next = made.bundle;
  auto const today = in_force.schedule().today(request.now);
  auto const supplies_prices = has_supplied_prices(made);
  auto const has_real_prices =
      !old.assumed && has_prices(old) && in_force.schedule().money == next.schedule->money;
  if (has_later_prices(made) && has_real_prices) {
    made.bundle.prices =
        std::make_shared<tariff const>(period_maker{next, in_force, renamed, today}.make_until(
            made.first_day, made.later_edition_from.value() + -1, request.keeps_edits()));
    return;
  }
  if (!next.prices->earlier.empty() || (supplies_prices && !has_real_prices) ||
      (old.earlier.empty() && (!supplies_prices || made.first_day <= today))) {
    return;
  }
  auto prices = *next.prices;
  prices.earlier = period_maker{next, in_force, renamed, today}.make(
      supplies_prices ? std::optional{made.first_day} : std::nullopt, request.keeps_edits());
  if (!prices.earlier.empty() && !prices.earlier.back().is_own && supplies_prices) {
    made.report.note({"", 0, "fares_dated",
                      "the new prices apply from " + to_text(prices.earlier.back().last_day + 1)});
  }
  made.bundle.prices = std::make_shared<tariff const>(std::move(prices));
}

}  // namespace chepiao
