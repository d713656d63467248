#include "planning/catalog_drafts/merged_entities.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/hidden_fares.h"
#include "planning/catalog_drafts/renamed_entities.h"
#include "platform/text/amount_text.h"

namespace chepiao {
namespace {

struct merged_entity {
  entity_value value;
  entity_value source;  // what the next merge takes as the source's
  bool has_conflict = false;
};

boost::json::value field_of(boost::json::object const& entity, std::string_view name) {
  auto const* const found = entity.if_contains(name);
  return found != nullptr ? *found : boost::json::value{};
}

// Field by field. Unless `is_supplied`, the import may merely have kept the operator's values.
merged_entity merge_entity(entity_value const& base,
                           entity_value const& own,
                           entity_value const& next,
                           bool is_supplied) {
  if (next == own) {
    return {own, is_supplied ? next : base};
  }
  if (!base || !own || !next) {
    return {own, next, own && next != base};
  }
  auto out = merged_entity{next, next};
  auto names = std::set<std::string>{};
  for (auto const* const side : {&*base, &*own}) {
    for (auto const& member : *side) names.emplace(member.key());
  }
  for (auto const& name : names) {
    auto const was = field_of(*base, name);
    auto const mine = field_of(*own, name);
    auto const theirs = field_of(*next, name);
    if (mine == was) continue;
    out.has_conflict = out.has_conflict || (theirs != was && theirs != mine);
    (*out.value)[name] = mine;
    if (theirs == mine && !is_supplied) (*out.source)[name] = was;
  }
  return out;
}

class entity_merger {
 public:
  entity_merger(catalog_bundle next, entity_merge const& with, import_report& report)
      : with_{with},
        in_force_{with.in_force},
        renamed_{with.in_force, next},
        report_{report},
        view_{std::move(next), edits_, with.today} {}

  catalog_bundle merge() {
    // What is used is made first, and deleted last.
    for (auto const& of : all_collections()) merge_collection(*of, false);
    for (auto const& of : all_collections() | std::views::reverse) merge_collection(*of, true);
    auto built = edits_.empty() ? view_.base().bundle : view_.build();
    if (!built) {
      throw unusable_feed{"edit_conflict", "the source does not fit what was changed in drafts: " +
                                               built.error().cause_en};
    }
    if (!edits_.empty() && !with_.last_day) {
      report_.note(
          {"", 0, "edits_kept", fmt::format("{} changes from drafts stay", edits_.size())});
    }
    note_hidden_fares(*built);
    built->source_values = source_values_text(recorded_);
    return *std::move(built);
  }

 private:
  void note_hidden_fares(catalog_bundle const& merged) {
    auto const& fares = collection_named("fares");
    for (auto const& [name, value] : with_.records) {
      if (name.first != fares.is.name || !value.json.empty()) continue;
      auto const key = renamed_(fares, name.second);
      auto const record = recorded_.find({name.first, key});
      auto const own = fares.read(in_force_, name.second);
      auto const now =
          own && record != recorded_.end() ? fare_hidden_by(merged, key) : std::nullopt;
      if (now && now != fare_hidden_by(in_force_.bundle, name.second) &&
          own->at("amount") != count(*now)) {
        record->second.conflict_on = with_.today;
        note_conflict(fares, key,
                      "stays, although the source's price for that ride is now " +
                          amount_text(*now, merged.schedule->money));
      }
    }
  }

  void merge_collection(collection const& of, bool deletes) {
    auto const has_other_currency = in_force_.schedule().money != view_.base().schedule().money;
    for (auto each = with_.records.lower_bound({std::string{of.is.name}, {}});
         each != with_.records.end() && each->first.first == of.is.name; ++each) {
      auto const is_held = with_.held.contains(each->first);
      auto const own =
          is_held ? with_.held.at(each->first) : of.read(in_force_, each->first.second);
      auto const base = value_of_edit({each->second.json, {}});
      if (own.has_value() == deletes || (own == base && each->second.replaced.empty() && !is_held))
        continue;
      auto const key = renamed_(of, each->first.second);
      if (has_other_currency && is_price_table(of.is.name) && of.is.name != "areas") {
        note_conflict(of, key, "is dropped, since the currency changes");
      } else {
        merge_one(of, key, renamed_(of, base), renamed_(of, own), each->second, is_held);
      }
    }
  }

  void merge_one(collection const& of,
                 entity_key const& key,
                 entity_value const& base,
                 entity_value const& own,
                 source_value record,
                 bool is_held) {
    auto const next = of.read(view_.base(), key);
    auto merged = merged_entity{own, base};
    if (!is_held) {
      // A scheduled price is the operator's, also if it is the one that the source had.
      merged = own == base ? merged_entity{own, next, next != own}
                           : merge_entity(base, own, next,
                                          with_.supplied.contains(source_file_of(of.is.name)));
    }
    if (merged.value != next) {
      auto edit = view_.edit(of, key, merged.value);
      if (!edit && merged.value && own != merged.value) {
        // Fields that depend on each other were changed on both sides.
        merged = {own, next, true};
        edit = view_.edit(of, key, own);
      }
      if (!edit) {
        return note_conflict(of, key, "cannot stay: " + edit.error().cause_en);
      }
      if (*edit) edits_[{std::string{of.is.name}, key}] = **edit;
    }
    if (merged.has_conflict) {
      note_conflict(of, key,
                    next ? "stays, although the source has " + json_text_of(next)
                         : "stays, although the source no longer has it");
    }
    if (merged.source == merged.value) {
      if (record.replaced.empty()) return;
      record.conflict_on.reset();
    } else if (merged.has_conflict) {
      record.conflict_on = view_.today();
    }
    record.json = json_text_of(merged.source);
    for (auto& [day, value] : record.replaced) {
      if (value) value = json_text_of(renamed_(of, value_of_edit({*value, {}})));
    }
    recorded_[{std::string{of.is.name}, key}] = std::move(record);
  }

  void note_conflict(collection const& of, entity_key const& key, std::string const& outcome) {
    report_.note({"", 0, "edit_conflict",
                  fmt::format("{}your change to {}{}{} {}",
                              with_.last_day ? "until " + to_text(*with_.last_day) + ", " : "",
                              of.is.name, key.empty() ? "" : "/", key_text(key), outcome)});
  }

  entity_merge const& with_;
  base_catalog const in_force_;
  renamed_entities const renamed_;
  import_report& report_;
  draft_edits edits_;
  draft_view view_;
  source_values recorded_;
};

}  // namespace

catalog_bundle merged_entities(catalog_bundle imported,
                               entity_merge const& with,
                               import_report& report) {
  if (with.records.empty()) {
    imported.source_values.clear();
    return imported;
  }
  return entity_merger{std::move(imported), with, report}.merge();
}

}  // namespace chepiao
