#include "planning/catalog_drafts/passenger_type_collection.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "planning/catalog_drafts/area_collections.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

using passenger_type_list = std::vector<passenger_category>;

std::string const& category_code(passenger_category const& type) {
  return type.name.code;
}

boost::json::object category_json(passenger_category const& type) {
  auto const or_null = [](auto const& value) {
    return value ? boost::json::value(*value) : boost::json::value{};
  };
  return {{"name_zh", type.name.name_zh},
          {"name_en", type.name.name_en},
          {"percent", type.percent},
          {"age_min", or_null(type.age_min)},
          {"age_max", or_null(type.age_max)},
          {"proof_zh", text_or_null(type.proof_zh)},
          {"proof_en", text_or_null(type.proof_en)},
          {"needs_companion", or_null(type.needs_companion)},
          {"trips_per_year", or_null(type.trips_per_year)}};
}

// The limits are left to check_category.
draft_result<std::optional<std::int32_t>> category_number(field_reader const& in,
                                                          std::string_view name) {
  if (!in.has(name)) {
    return std::nullopt;
  }
  return static_cast<std::int32_t>(
      TRY(in.number(name, 0, std::numeric_limits<std::int32_t>::max())));
}

draft_result<passenger_category> read_category(std::string const& code, field_reader const& in) {
  constexpr auto kProofBytesMax = std::size_t{4096};
  TRY(in.only({"name_zh", "name_en", "percent", "age_min", "age_max", "proof_zh", "proof_en",
               "needs_companion", "trips_per_year"}));
  auto out = passenger_category{.name = {code}};
  out.name.name_zh = TRY(in.text("name_zh"));
  out.name.name_en = TRY(in.text("name_en"));
  out.percent = static_cast<std::int32_t>(TRY(in.number("percent", 0, 100)));
  out.age_min = TRY(category_number(in, "age_min"));
  out.age_max = TRY(category_number(in, "age_max"));
  out.proof_zh = TRY(in.text("proof_zh", kProofBytesMax));
  out.proof_en = TRY(in.text("proof_en", kProofBytesMax));
  out.trips_per_year = TRY(category_number(in, "trips_per_year"));
  if (in.has("needs_companion")) {
    out.needs_companion = TRY(in.flag("needs_companion", false));
  }
  if (auto const problem = check_category(out)) {
    return in.fail(problem->field, problem->reason_en, problem->reason_zh);
  }
  auto const built_in = passenger_by_name(code);
  auto const is_unnamed = out.name.name_zh.empty() && out.name.name_en.empty();
  out.name = built_in && is_unnamed ? built_in_name(*built_in) : with_both_names(out.name);
  return out;
}

// The inverse of offered_passenger_types. A built-in type is described only if it needs to be, so
// changing its percentage changes nothing else.
void set_offered_types(tariff& prices, passenger_type_list types) {
  constexpr auto kBuiltInCount = std::size_t{4};
  prices.passengers.clear();
  prices.categories.clear();
  for (auto& type : types) {
    auto const built_in = passenger_by_name(type.name.code);
    if (built_in) {
      prices.passengers.push_back({*built_in, std::exchange(type.percent, 100)});
    }
    if (!built_in || type != passenger_category{.name = built_in_name(*built_in)}) {
      prices.categories.push_back(std::move(type));
    }
  }
  // Without any category, a tariff offers all built-in types.
  if (prices.categories.empty() && prices.passengers.size() < kBuiltInCount) {
    prices.categories.push_back({.name = built_in_name(passenger_type::adult)});
  }
}

// These are not references, because a price of its own is what puts a built-in type on sale.
bool has_conditional_price(draft_view const& view, passenger_type type) {
  auto const code = passenger_name(type);
  auto is_ruled = false;
  auto rules = boost::json::value(view.find("fare-rules", {}).value_or(boost::json::object{}));
  visit_references(rules, "passenger_rule.type", {}, [&](auto const& name, auto const&) {
    is_ruled = is_ruled || std::string_view{name} == code;
  });
  return is_ruled ||
         std::ranges::any_of(view.keys(collection_named("area-fares"), {}),
                             [&](entity_key const& key) { return key.back() == code; }) ||
         std::ranges::any_of(view.base().prices().areas.fares, [&](area_fare const& fare) {
           return fare.passenger == type && !is_plain_area_fare(fare);
         });
}

class passenger_type_collection final : public collection {
 public:
  passenger_type_collection() : collection{{.name = "passenger-types", .key_fields = {"type"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& type : offered_passenger_types(base.prices())) {
      visit({type.name.code}, type.name.name_zh + ' ' + type.name.name_en);
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const all = offered_passenger_types(base.prices());
    auto const found = std::ranges::find(all, key[0], category_code);
    return found == all.end() ? entity_value{} : category_json(*found);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    auto const type = TRY(read_category(key[0], in));
    if (!view.find(*this, key) && view.keys(*this, {}).size() >= kPassengerCategoriesMax) {
      return in.fail("type",
                     fmt::format("is one too many: there may be {}", kPassengerCategoriesMax),
                     fmt::format("超出数量上限，最多 {} 种", kPassengerCategoriesMax));
    }
    // Both collections hold the percentage of a built-in type.
    auto const& rates = collection_named("discounts");
    if (!view.change_of(rates, key).empty() &&
        view.find(rates, key) != boost::json::object{{"percent", type.percent}}) {
      return in.fail("percent", "differs from this draft's edit in discounts; discard that edit",
                     "与本草稿对 discounts 的修改不一致，请撤销那项修改");
    }
    return category_json(type);
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    auto const built_in = passenger_by_name(key[0]);
    if (built_in == passenger_type::adult) {
      return reject(refusal_code::entity_in_use,
                    "adult cannot be deleted, because the other prices follow from it",
                    "不能删除成人，其他票价都以成人票价为基础");
    }
    if (built_in && has_conditional_price(view, *built_in)) {
      return reject(refusal_code::entity_in_use,
                    key[0] + " is used by a passenger rule or an area fare",
                    key[0] + " 仍被优惠规则或分区票价使用");
    }
    return {};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto type = TRY(read_category(key[0], field_reader{value}));
    auto all = offered_passenger_types(out.prices());
    auto const old = std::ranges::find(all, key[0], category_code);
    (old == all.end() ? all.emplace_back() : *old) = std::move(type);
    set_offered_types(out.prices(), std::move(all));
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    auto all = offered_passenger_types(out.prices());
    std::erase_if(all, [&](auto const& type) { return type.name.code == key[0]; });
    set_offered_types(out.prices(), std::move(all));
  }
};

}  // namespace

std::unique_ptr<collection const> make_passenger_type_collection() {
  return std::make_unique<passenger_type_collection const>();
}

}  // namespace chepiao
