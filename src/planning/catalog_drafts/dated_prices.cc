#include "planning/catalog_drafts/dated_prices.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/price_timeline.h"

namespace chepiao {
namespace {

using price_changes = std::map<draft_edits::key_type, entity_value>;

struct scheduled_change {
  service_day from;
  std::int64_t permille = 0;
  std::int64_t rounding_step = 1;
};

bool is_about_prices(draft_edits::key_type const& name) {
  return is_price_table(name.first == "own-changes" ? name.second.front() : name.first);
}

entity_value value_in(base_catalog const& prices, draft_edits::key_type const& name) {
  auto out = collection_named(name.first).read(prices, name.second);
  if (out) {  // of an own change, only the two values count
    out->erase("conflict");
    out->erase("conflict_on");
  }
  return out;
}

// As the console raises the latest prices.
void raise_amounts(boost::json::value& of, std::int64_t permille, std::int64_t step) {
  if (auto* const amount = of.if_int64(); amount != nullptr && *amount > 0) {
    *amount =
        std::max((*amount * (1000 + permille) + 500 * step) / (1000 * step), std::int64_t{1}) *
        step;
  } else if (auto* const rows = of.if_array()) {
    for (auto& row : *rows) raise_amounts(row, permille, step);
  } else if (auto* const fields = of.if_object()) {
    for (auto& field : *fields) {
      if (!field.key().starts_with("km_")) {
        raise_amounts(field.value(), permille, field.key() == "minor_per_1000_km" ? 1 : step);
      }
    }
  }
}

boost::json::object raised(boost::json::object const& price, scheduled_change const& change) {
  auto out = boost::json::value(price);
  raise_amounts(out, change.permille, change.rounding_step);
  return out.as_object();
}

class period_editor {
 public:
  period_editor(catalog_bundle edited, draft_view const& draft)
      : edited_{std::move(edited)}, draft_{draft}, timeline_{draft.base().bundle} {}

  // Without `change`, no change is scheduled.
  draft_result<void> edit(std::optional<scheduled_change> const& change) {
    auto const first = change ? timeline_.split(change->from) : 0;
    if (change) timeline_.periods[first - 1].is_own = true;
    timeline_.set(timeline_.latest(), edited_);
    for (auto i = std::size_t{0}; i < timeline_.latest(); ++i) {
      auto const period = base_catalog{timeline_.catalog_in(i, draft_.base().bundle)};
      auto changes = price_changes{};
      for (auto const& [name, edit] : draft_.edits()) {
        if (!is_about_prices(name)) continue;
        auto undated = name;
        auto const is_own_change = name.first == "own-changes";
        auto const until = is_own_change
                               ? parse_service_day(std::exchange(undated.second.back(), ""))
                               : std::nullopt;
        auto const old = value_in(period, undated);
        auto const is_same = old == value_in(draft_.base(), name);
        if (change && !is_own_change
                ? i < first
                : !is_same || (until && timeline_.periods[i].last_day > *until)) {
          continue;
        }
        auto value = value_of_edit(edit);
        changes.emplace(undated, !is_same && old && value && change && change->permille != 0
                                     ? raised(*old, *change)
                                     : std::move(value));
      }
      TRY(apply(i, changes));
    }
    return {};
  }

  // What changed on that day returns to the operator's price before it, or else to the source's.
  draft_result<void> cancel(service_day from) {
    timeline_.set(timeline_.latest(), edited_);
    auto const first = timeline_.split(from);
    auto const before = base_catalog{timeline_.catalog_in(first - 1, edited_)};
    auto const after = base_catalog{timeline_.catalog_in(first, edited_)};
    timeline_.periods[first - 1].is_own = false;
    auto names = before.source();
    names.insert(after.source().begin(), after.source().end());
    std::erase_if(names, [&](auto const& each) {
      return !is_price_table(each.first.first) ||
             value_in(before, each.first) == value_in(after, each.first);
    });
    for (auto i = first; i <= timeline_.latest(); ++i) {
      auto const period = base_catalog{timeline_.catalog_in(i, edited_)};
      auto changes = price_changes{};
      for (auto const& [name, unused] : names) {
        if (before.source().contains(name)) {
          changes.emplace(name, value_in(before, name));
        } else if (auto const record = period.source().find(name);
                   record != period.source().end()) {
          changes.emplace(name, value_of_edit({record->second.json, {}}));
        }
      }
      TRY(apply(i, changes));
    }
    return {};
  }

  catalog_bundle result() const {
    return timeline_.stored_in(edited_, draft_.today() + -day_set::kDaysBack);
  }

 private:
  // A change that the period's tables cannot take, since they lack its area, is left out.
  draft_result<void> apply(std::size_t index, price_changes const& changes) {
    auto edits = draft_edits{};
    auto const view = draft_view{timeline_.catalog_in(index, edited_), edits, draft_.today()};
    for (auto const& of : all_collections()) {
      for (auto const& [name, value] : changes) {
        if (name.first != of->is.name || (name.first == "areas" && !value)) continue;
        if (auto const edit = view.batch_edit(*of, name.second, value); edit && *edit) {
          edits[name] = **edit;
        }
      }
    }
    if (!edits.empty()) timeline_.set(index, TRY(view.build()));
    return {};
  }

  catalog_bundle edited_;
  draft_view const& draft_;
  price_timeline timeline_;
};

}  // namespace

draft_result<catalog_bundle> with_dated_prices(catalog_bundle edited, draft_view const& draft) {
  auto const& edits = draft.edits();
  auto const date = std::ranges::find_if(
      edits, [](auto const& each) { return each.first.first == kFarePeriods; });
  auto const edits_prices =
      std::ranges::any_of(edits, [](auto const& each) { return is_about_prices(each.first); });
  if (date == edits.end() && (!edits_prices || edited.prices->earlier.empty())) {
    return edited;
  }
  auto editor = period_editor{std::move(edited), draft};
  if (date == edits.end()) {
    TRY(editor.edit(std::nullopt));
    return editor.result();
  }
  auto const from = parse_service_day(date->first.second.front()).value();
  auto const change = value_of_edit(date->second);
  TRY(change ? editor.edit(scheduled_change{from, change->at("permille").as_int64(),
                                            change->at("rounding_step").as_int64()})
             : editor.cancel(from));
  return editor.result();
}

}  // namespace chepiao
