// An entity for each day on which other prices begin. with_dated_prices() carries out their edits.

#include <algorithm>
#include <memory>

#include "planning/catalog_drafts/dated_prices.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

constexpr auto kFarePeriodsMax = std::ptrdiff_t{12};

bool edits_other_period(draft_view const& view, entity_key const& key) {
  return std::ranges::any_of(view.edits(), [&](auto const& edit) {
    return edit.first.first == kFarePeriods && edit.first.second != key;
  });
}

class fare_period_collection final : public collection {
 public:
  fare_period_collection() : collection{{.name = kFarePeriods, .key_fields = {"from"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& period : base.prices().earlier) {
      visit({to_text(period.last_day + 1)}, {});
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    for (auto const& period : base.prices().earlier) {
      if (to_text(period.last_day + 1) == key[0]) {
        return boost::json::object{{"set_by", period.is_own ? "operator" : "source"}};
      }
    }
    return std::nullopt;
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"set_by", "permille", "rounding_step"}));
    auto const today = view.today();
    if (auto const from = parse_service_day(key[0]);
        !from || *from <= today || to_text(*from) != key[0]) {
      return reject_field("from", "from must be a date after " + to_text(today),
                          "from 应为 " + to_text(today) + " 之后的日期");
    }
    // The new amounts would be made from those of the cancelled change.
    if (std::ranges::any_of(view.edits(), [](auto const& edit) {
          return edit.first.first == kFarePeriods && edit.second.value.empty();
        })) {
      return reject_field(
          "from",
          "this draft withdraws a change of prices; activate it before you schedule another",
          "此草稿撤销了一次调价，请先使其生效，再安排新的调价");
    }
    auto const waiting =
        std::ranges::count_if(view.base().prices().earlier, [&](fare_period const& each) {
          return each.last_day >= today && to_text(each.last_day + 1) != key[0];
        });
    if (edits_other_period(view, key) || waiting >= kFarePeriodsMax) {
      return reject_field("from", "a draft schedules one change of prices, and at most 12 can wait",
                          "一份草稿只能安排一次调价，最多可有 12 次调价等待生效");
    }
    return boost::json::object{{"set_by", "operator"},
                               {"permille", TRY(in.number("permille", 0, 2000, 0))},
                               {"rounding_step", TRY(in.number("rounding_step", 1, 1'000'000, 1))}};
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    auto const known = read(view.base(), key);
    auto const edits_prices = std::ranges::any_of(view.edits(), [](auto const& edit) {
      return is_price_table(edit.first.first) || edit.first.first == "own-changes";
    });
    if (known &&
        (text_in(*known, "set_by") != "operator" || parse_service_day(key[0]) <= view.today() ||
         edits_prices || edits_other_period(view, key))) {
      return reject(
          refusal_code::entity_in_use,
          "A scheduled change of prices can be cancelled only before it begins, and in a draft "
          "that changes no other prices",
          "已安排的调价只能在生效前取消，且该草稿不能同时修改其他票价");
    }
    // The amounts of a later change were made from this one's.
    if (known && std::ranges::any_of(view.base().prices().earlier, [&](fare_period const& each) {
          return each.is_own && each.last_day >= parse_service_day(key[0]);
        })) {
      return reject(refusal_code::entity_in_use,
                    "A later change of prices builds on this one; cancel that first",
                    "之后的调价以此次调价为基础，请先取消之后的调价");
    }
    return {};
  }

  draft_result<void> put(catalog_editor&,
                         entity_key const&,
                         boost::json::object const&) const override {
    return {};
  }
};

}  // namespace

void add_fare_period_collection(collection_list& all) {
  all.push_back(std::make_unique<fare_period_collection>());
}

}  // namespace chepiao
