#include "planning/catalog_drafts/merged_import.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_periods.h"
#include "catalog/timetable/night_services.h"
#include "planning/catalog_drafts/dated_prices.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/hidden_fares.h"
#include "planning/catalog_drafts/imported_periods.h"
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

// Earlier releases recorded nothing. But a feed's fares replaced all other prices, so those that
// stand beside them came later.
void add_unrecorded_prices(base_catalog const& base, source_values& values) {
  auto const is_from_feed = [](service const& run) {
    return !run.calls.empty() && is_from_gtfs(run);
  };
  if (!base.bundle.source.empty() || base.prices().areas.fares.empty() ||
      std::ranges::none_of(base.schedule().services, is_from_feed)) {
    return;
  }
  for (auto const* const name : {"fares", "rates", "bands"}) {
    collection_named(name).each(base, [&](entity_key key, std::string_view) {
      values.try_emplace({name, std::move(key)});
    });
  }
}

class entity_merger {
 public:
  entity_merger(import_request const& request,
                base_catalog const& in_force,
                renamed_entities const& renamed,
                imported_bundle& made)
      : request_{request},
        in_force_{in_force},
        renamed_{renamed},
        made_{made},
        view_{made.bundle, edits_, request.now} {}

  void merge(source_values const& values) {
    // What is used is made first, and deleted last.
    for (auto const& of : all_collections()) merge_collection(*of, values, false);
    for (auto const& of : all_collections() | std::views::reverse)
      merge_collection(*of, values, true);
    if (!edits_.empty()) {
      auto built = view_.build();
      if (!built) {
        throw unusable_feed{
            "edit_conflict",
            "the source does not fit what was changed in drafts: " + built.error().cause_en};
      }
      made_.bundle = *std::move(built);
      made_.report.note(
          {"", 0, "edits_kept", fmt::format("{} changes from drafts stay", edits_.size())});
    }
    if (has_later_prices(made_)) {
      keep_price_records(values);
    } else {
      note_hidden_fares(values);
    }
    made_.bundle.source_values = source_values_text(recorded_);
  }

 private:
  // The records are about the latest prices, and those stay.
  void keep_price_records(source_values const& values) {
    std::erase_if(recorded_, [](auto const& each) { return is_price_table(each.first.first); });
    for (auto const& [name, value] : values) {
      if (is_price_table(name.first)) {
        recorded_[{name.first, renamed_(collection_named(name.first), name.second)}] = value;
      }
    }
  }

  void note_hidden_fares(source_values const& values) {
    auto const& fares = collection_named("fares");
    for (auto const& [name, value] : values) {
      if (name.first != fares.is.name || !value.json.empty()) continue;
      auto const key = renamed_(fares, name.second);
      auto const record = recorded_.find({name.first, key});
      auto const own = fares.read(in_force_, name.second);
      auto const now =
          own && record != recorded_.end() ? fare_hidden_by(made_.bundle, key) : std::nullopt;
      if (now && now != fare_hidden_by(in_force_.bundle, name.second) &&
          own->at("amount") != count(*now)) {
        record->second.conflict_on = view_.today();
        note_conflict(fares, key,
                      "stays, although the source's price for that ride is now " +
                          amount_text(*now, made_.bundle.schedule->money));
      }
    }
  }

  // The record of a price also says whose it is until a scheduled change, so it stays until then.
  bool awaits_change(collection const& of) const {
    return is_price_table(of.is.name) && has_scheduled_change(in_force_.prices(), view_.today());
  }

  // The prices in force on the last day that the import corrects. A change that the operator made
  // only to the later edition is not among them.
  std::optional<base_catalog> corrected_prices(collection const& of) const {
    auto const& all = in_force_.prices();
    if (!is_price_table(of.is.name) || !has_later_prices(made_)) return std::nullopt;
    return with_price_tables(in_force_.bundle,
                             price_tables_of(all.on(made_.later_edition_from.value() + -1)));
  }

  bool is_supplied(collection const& of) const {
    auto const file = source_file_of(of.is.name);
    return made_.is_same_source &&
           (made_.supplied.contains(file) || (request_.format == feed_format::native &&
                                              (file == "stations.csv" || file == "routes.csv")));
  }

  void merge_collection(collection const& of, source_values const& values, bool deletes) {
    auto const has_other_currency = in_force_.schedule().money != view_.base().schedule().money;
    auto const corrected = corrected_prices(of);
    for (auto each = values.lower_bound({std::string{of.is.name}, {}});
         each != values.end() && each->first.first == of.is.name; ++each) {
      auto const own = of.read(in_force_, each->first.second);
      auto const base = value_of_edit({each->second.json, {}});
      if (own.has_value() == deletes || (own == base && !awaits_change(of))) continue;
      if (corrected && own != of.read(*corrected, each->first.second)) continue;
      auto const key = renamed_(of, each->first.second);
      if (own == base) {
        recorded_[{std::string{of.is.name}, key}] = {json_text_of(of.read(view_.base(), key))};
      } else if (has_other_currency && is_price_table(of.is.name) && of.is.name != "areas") {
        note_conflict(of, key, "is dropped, since the currency changes");
      } else {
        merge_one(of, key, renamed_(of, base), renamed_(of, own), each->second.conflict_on);
      }
    }
  }

  void merge_one(collection const& of,
                 entity_key const& key,
                 entity_value const& base,
                 entity_value const& own,
                 std::optional<service_day> conflict_on) {
    auto const next = of.read(view_.base(), key);
    auto merged = merge_entity(base, own, next, is_supplied(of) && !awaits_change(of));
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
    if (merged.has_conflict && !(is_price_table(of.is.name) && has_later_prices(made_))) {
      note_conflict(of, key,
                    next ? "stays, although the source has " + json_text_of(next)
                         : "stays, although the source no longer has it");
    }
    if (merged.source != merged.value) {
      recorded_[{std::string{of.is.name}, key}] = {
          json_text_of(merged.source), merged.has_conflict ? view_.today() : conflict_on};
    }
  }

  void note_conflict(collection const& of, entity_key const& key, std::string const& outcome) {
    made_.report.note({"", 0, "edit_conflict",
                       fmt::format("your change to {}{}{} {}", of.is.name, key.empty() ? "" : "/",
                                   key_text(key), outcome)});
  }

  import_request const& request_;
  base_catalog const& in_force_;
  renamed_entities const& renamed_;
  imported_bundle& made_;
  draft_edits edits_;
  draft_view view_;
  source_values recorded_;
};

}  // namespace

imported_bundle merged_import(import_request const& request,
                              catalog_bundle const* base,
                              import_progress const& progress) {
  auto made = import_bundle(request, base, progress);
  if (base == nullptr || request.replaces_all) {
    return made;
  }
  auto const in_force = base_catalog{*base};
  auto const renamed = renamed_entities{*base, made.bundle};
  auto values = source_values{};
  if (request.keeps_edits()) {
    values = in_force.source();
    if (request.format == feed_format::gtfs) add_unrecorded_prices(in_force, values);
  }
  if (!values.empty()) {
    entity_merger{request, in_force, renamed, made}.merge(values);
  }
  date_imported_prices(made, in_force, renamed, request);
  return made;
}

}  // namespace chepiao
