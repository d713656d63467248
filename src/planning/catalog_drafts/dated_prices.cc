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
    auto const before = timeline_;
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
        changes.emplace(undated, change ? changed(old, name, *change) : value_of_edit(edit));
      }
      TRY(apply(i, changes));
    }
    for (auto i = first; change && i <= timeline_.latest(); ++i) {
      record_replaced(i, base_catalog{before.catalog_in(i, draft_.base().bundle)}, *change);
    }
    return {};
  }

  draft_result<void> cancel(service_day from) {
    timeline_.set(timeline_.latest(), edited_);
    auto const first = timeline_.split(from);
    timeline_.periods[first - 1].is_own = false;
    for (auto i = first; i <= timeline_.latest(); ++i) {
      auto records = parse_source_values(timeline_.periods[i].source_values);
      auto changes = price_changes{};
      for (auto& [name, record] : records) {
        if (auto const replaced = record.replaced.extract(from)) {
          changes.emplace(name, value_of_edit({replaced.mapped().value_or(record.json), {}}));
        }
      }
      TRY(apply(i, changes));
      auto const period = base_catalog{timeline_.catalog_in(i, edited_)};
      std::erase_if(records, [&](auto const& each) {
        return each.second.replaced.empty() &&
               json_text_of(value_in(period, each.first)) == each.second.json;
      });
      timeline_.periods[i].source_values = source_values_text(records);
    }
    return {};
  }

  catalog_bundle result() {
    timeline_.forget_replaced_prices(draft_.today());
    return timeline_.stored_in(edited_, draft_.today() + -day_set::kDaysBack);
  }

 private:
  // What the draft's edit makes of a price. A rise applies to another season's price in proportion.
  entity_value changed(entity_value const& old,
                       draft_edits::key_type const& name,
                       scheduled_change const& change) const {
    auto value = value_of_edit(draft_.edits().at(name));
    return old && value && change.permille != 0 && old != value_in(draft_.base(), name)
               ? raised(*old, change)
               : std::move(value);
  }

  // Changes with a later day may be scheduled already. Without them, the price is now this one's.
  void record_replaced(std::size_t index,
                       base_catalog const& before,
                       scheduled_change const& change) {
    auto const after = base_catalog{timeline_.catalog_in(index, edited_)};
    auto records = parse_source_values(timeline_.periods[index].source_values);
    for (auto const& [name, edit] : draft_.edits()) {
      if (!is_price_table(name.first)) continue;
      auto const old = json_text_of(value_in(before, name));
      if (old == json_text_of(value_in(after, name))) continue;
      auto const known = before.source().find(name);
      auto record = known != before.source().end() ? known->second : source_value{old};
      record.conflict_on.reset();
      auto own = old != record.json ? std::optional{old} : std::nullopt;
      auto later = record.replaced.upper_bound(change.from);
      if (later != record.replaced.end()) own = later->second;
      for (; later != record.replaced.end(); ++later) {
        auto const price = value_of_edit({later->second.value_or(record.json), {}});
        later->second = json_text_of(changed(price, name, change));
      }
      record.replaced.try_emplace(change.from, std::move(own));
      records[name] = std::move(record);
    }
    timeline_.periods[index].source_values = source_values_text(records);
  }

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

bool drop_scheduled_change(draft_edits& edits, draft_edits::key_type const& name) {
  auto const edit = edits.find(name);
  if (name.first != kFarePeriods || edit == edits.end() || !value_of_edit(edit->second)) {
    return false;
  }
  edits.erase(edit);
  // Other edits may use a new area.
  std::erase_if(edits, [](auto const& each) {
    return is_price_table(each.first.first) && each.first.first != "areas";
  });
  return true;
}

}  // namespace chepiao
