#include "planning/catalog_drafts/dated_prices.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "catalog/fare/fare_periods.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

constexpr auto kFarePeriods = std::string_view{"fare-periods"};
constexpr auto kFarePeriodsMax = std::size_t{12};

bool edits_collection(draft_edits const& edits, auto const& fits) {
  return std::ranges::any_of(edits, [&](auto const& each) { return fits(each.first.first); });
}

// An entity for each day on which other prices begin.
class fare_period_collection final : public collection {
 public:
  fare_period_collection() : collection{{.name = kFarePeriods, .key_fields = {"from"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& period : base.prices().earlier) {
      visit({to_text(period.last_day + 1)}, {});
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const index = index_of(base.prices(), key);
    auto const& all = base.prices().earlier;
    return index < all.size() ? json_of(all[index].is_own) : entity_value{};
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"set_by"}));
    if (auto const known = read(view.base(), key)) return *known;
    auto const from = parse_service_day(key[0]);
    auto const after =
        latest_prices_from(view.base().prices(), view.today()).value_or(view.today());
    if (!from || *from <= after) {
      return reject_field("from", "from must be a date after " + to_text(after),
                          "from 应为 " + to_text(after) + " 之后的日期");
    }
    auto const is_other = [&](auto const& edit) {
      return edit.first.first == kFarePeriods && edit.first.second != key;
    };
    if (std::ranges::any_of(view.edits(), is_other) ||
        std::ranges::count_if(view.base().prices().earlier, [&](auto const& each) {
          return each.last_day >= view.today();
        }) >= static_cast<std::ptrdiff_t>(kFarePeriodsMax)) {
      return reject_field("from", "a draft schedules one change of prices, and at most 12 can wait",
                          "一份草稿只能安排一次调价，最多可有 12 次调价等待生效");
    }
    return json_of(true);
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    auto const is_other = [&](auto const& edit) {
      return is_price_table(edit.first.first) ||
             (edit.first.first == kFarePeriods && edit.first.second != key);
    };
    if (parse_service_day(key[0]) <= view.today() || std::ranges::any_of(view.edits(), is_other)) {
      return reject(refusal_code::entity_in_use,
                    "A change of prices can be cancelled only before it begins, and in a draft "
                    "that changes no other prices",
                    "调价只能在生效前取消，且该草稿不能同时修改其他票价");
    }
    return {};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const&) const override {
    out.prices().earlier.push_back({.last_day = parse_service_day(key[0]).value() + -1,
                                    .tables = price_tables_of(out.base().prices()),
                                    .is_own = true});
    return {};
  }

  // The prices before it go on instead.
  void remove(catalog_editor& out, entity_key const& key) const override {
    auto& prices = out.prices();
    auto const index = index_of(prices, key);
    auto const tables = prices.earlier[index].tables;
    prices.earlier.erase(prices.earlier.begin() + static_cast<std::ptrdiff_t>(index));
    if (index < prices.earlier.size()) {
      prices.earlier[index].tables = tables;
    } else {
      set_price_tables(prices, *tables);
    }
  }

 private:
  static std::size_t index_of(tariff const& prices, entity_key const& key) {
    auto const found = std::ranges::find_if(prices.earlier, [&](fare_period const& each) {
      return to_text(each.last_day + 1) == key[0];
    });
    return static_cast<std::size_t>(found - prices.earlier.begin());
  }

  static boost::json::object json_of(bool is_own) {
    return {{"set_by", is_own ? "operator" : "source"}};
  }
};

}  // namespace

void add_fare_period_collection(collection_list& all) {
  all.push_back(std::make_unique<fare_period_collection>());
}

base_catalog with_price_tables(catalog_bundle bundle, std::shared_ptr<tariff const> tables) {
  bundle.prices = std::move(tables);
  return base_catalog{std::move(bundle)};
}

std::shared_ptr<tariff const> changed_tables(base_catalog const& base,
                                             std::span<price_change const> changes) {
  auto editor = catalog_editor{base};
  auto const has_area = [&](std::string const& name) {
    return name.empty() ||
           std::ranges::count(editor.prices().areas.areas, name, &fare_area::name) > 0;
  };
  for (auto const& of : all_collections()) {
    for (auto const& [changed, key, value] : changes) {
      if (changed != of.get() ||
          (of->is.name == "area-fares" && (!has_area(key[0]) || !has_area(key[1])))) {
        continue;
      }
      if (value) {
        of->put(editor, key, *value).value();  // the latest prices have taken it
      } else if (of->is.name != "areas" && of->read(base, key)) {
        of->remove(editor, key);
      }
    }
  }
  return price_tables_of(*editor.finish().value().prices);
}

void edit_earlier_prices(catalog_bundle& edited,
                         base_catalog const& base,
                         draft_edits const& edits,
                         service_day today) {
  auto const is_period = [](std::string_view name) { return name == kFarePeriods; };
  auto const has_date = edits_collection(edits, is_period);
  if (edited.prices->earlier.empty() || (!has_date && !edits_collection(edits, is_price_table))) {
    return;
  }
  auto prices = *edited.prices;
  drop_past_periods(prices, today);
  for (auto& period : has_date ? std::span<fare_period>{} : prices.earlier) {
    auto const before = with_price_tables(base.bundle, period.tables);
    auto changes = std::vector<price_change>{};
    for (auto const& [name, edit] : edits) {
      auto const& of = collection_named(name.first);
      if (is_price_table(name.first) &&
          of.read(before, name.second) == of.read(base, name.second)) {
        changes.push_back({&of, name.second, value_of_edit(edit)});
      }
    }
    period.tables = changed_tables(with_price_tables(edited, period.tables), changes);
  }
  edited.prices = std::make_shared<tariff const>(std::move(prices));
}

}  // namespace chepiao
