// The operator's changes to what a source supplies, as a collection. Saving one settles its
// conflict for the operator's value, and deleting one returns to the source's. One with `until` is
// in an earlier period of prices, where with_dated_prices() carries out its edits.

#include <memory>
#include <optional>
#include <tuple>

#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/hidden_fares.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

struct own_change {
  collection const* of = nullptr;
  entity_key key;
  base_catalog const* catalog = nullptr;  // with the prices of its period
  entity_value source{};
  std::optional<service_day> conflict_on{};
  source_service const* service = nullptr;
};

std::optional<own_change> undated_change_at(base_catalog const& base, entity_key const& name) {
  auto const of = find_collection(name[0]);
  auto key = of ? parse_key(name[1], (*of)->is.key_fields.size()) : std::nullopt;
  key = of && (*of)->is_document() && name[1].empty() ? entity_key{} : key;
  if (!key) return std::nullopt;
  auto out = own_change{*of, *key, &base};
  if (name[0] == "services") {
    auto const* const run = base.service_with_key(key->front());
    auto const& edited = base.schedule().edited_services;
    auto const found = run != nullptr ? edited.find(run->id) : edited.end();
    if (found == edited.end())
      return run != nullptr && run->is_own ? std::optional{out} : std::nullopt;
    out.service = &found->second;
    out.source = source_service_json(base.schedule(), found->second);
    out.conflict_on = found->second.conflict_on;
    return out;
  }
  auto const found = base.source().find({name[0], *key});
  if (found == base.source().end()) return std::nullopt;
  out.source = value_of_edit({found->second.json, {}});
  out.conflict_on = found->second.conflict_on;
  return out.source == out.of->read(base, *key) ? std::nullopt : std::optional{out};
}

std::optional<own_change> own_change_at(base_catalog const& base, entity_key const& name) {
  if (name[2].empty()) return undated_change_at(base, name);
  auto const& periods = base.prices().earlier;
  for (auto i = std::size_t{0}; i < periods.size() && is_price_table(name[0]); ++i) {
    if (to_text(periods[i].last_day) == name[2]) return undated_change_at(base.in_period(i), name);
  }
  return std::nullopt;
}

// One that goes on in the next period is listed there.
void visit_dated_changes(base_catalog const& base, collection::visitor const& visit) {
  auto const& periods = base.prices().earlier;
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    auto const& period = base.in_period(i);
    auto const& next = i + 1 < periods.size() ? base.in_period(i + 1) : base;
    for (auto const& [name, value] : period.source()) {
      auto const& of = collection_named(name.first);
      auto const later = next.source().find(name);
      auto const goes_on = later != next.source().end() && later->second.json == value.json &&
                           of.read(period, name.second) == of.read(next, name.second);
      if (auto key = entity_key{name.first, key_text(name.second), to_text(periods[i].last_day)};
          !goes_on && own_change_at(base, key)) {
        visit(std::move(key), {});
      }
    }
  }
}

class own_change_collection final : public collection {
 public:
  own_change_collection()
      : collection{{.name = "own-changes",
                    .key_fields = {"collection", "entity", "until"},
                    .optional_keys = 2}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& [name, value] : base.source()) {
      if (auto key = entity_key{name.first, key_text(name.second), ""}; own_change_at(base, key)) {
        visit(std::move(key), {});
      }
    }
    visit_dated_changes(base, visit);
    for (auto const& run : base.schedule().services) {
      if (run.is_own || base.schedule().edited_services.contains(run.id)) {
        visit({"services", key_text({run.key}), ""},
              run.numbers.empty() ? "" : run.numbers.front());
      }
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const change = own_change_at(base, key);
    if (!change) return std::nullopt;
    auto const shown = [&](entity_value const& value) {
      return value ? boost::json::value(with_key(*change->of, change->key, *value))
                   : boost::json::value{};
    };
    return boost::json::object{
        {"source", shown(change->source)},
        {"own", shown(change->of->read(*change->catalog, change->key))},
        {"conflict", change->conflict_on.has_value()},
        {"conflict_on", text_or_null(change->conflict_on ? to_text(*change->conflict_on) : "")}};
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"source", "own", "conflict", "conflict_on"}));
    auto out = read(view.base(), key);
    if (!out) return refuse(refusal_code::unknown_entity);
    if (!TRY(in.flag("conflict", false))) {
      (*out)["conflict"] = false;
      (*out)["conflict_on"] = nullptr;
    }
    return *out;
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    auto const change = own_change_at(view.base(), key);
    if (!change || !key[2].empty()) return {};
    if (view.edits().contains({key[0], change->key})) {
      return reject(refusal_code::entity_in_use,
                    "The draft changes this itself; discard that edit first",
                    "草稿中已修改此项，请先撤销该修改");
    }
    TRY(view.edit(*change->of, change->key, change->source));
    return {};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const&) const override {
    auto const change = own_change_at(out.base(), key).value();
    if (change.service != nullptr) {
      out.schedule().edited_services.at(change.service->run.id).conflict_on.reset();
    } else if (key[0] != "services" && key[2].empty()) {
      out.source().at({key[0], change.key}).conflict_on.reset();
    }
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    if (!key[2].empty()) return;
    auto const change = own_change_at(out.base(), key).value();
    out.source().erase({key[0], change.key});
    if (!change.source) {
      return change.of->remove(out, change.key);
    }
    change.of->put(out, change.key, *change.source).value();  // check_removal() has checked it
    if (change.service != nullptr) {
      auto const& was = change.service->run;
      auto& run = out.schedule().services[position(was.id)];
      std::tie(run.number_assumed, run.headsign, run.direction, run.other_keys, run.stop_numbers) =
          std::tie(was.number_assumed, was.headsign, was.direction, was.other_keys,
                   was.stop_numbers);
    }
  }

  void describe(draft_view const& view,
                entity_key const& key,
                boost::json::object& out) const override {
    if (auto const change = own_change_at(view.base(), key)) {
      auto names = boost::json::object{};
      for (auto const* const side : {"source", "own"}) {
        view.add_station_names(*change->of, out.at(side), names);
      }
      out["station_names"] = std::move(names);
      if (auto const hidden = key[0] == "fares" && !change->source
                                  ? fare_hidden_by(change->catalog->bundle, change->key)
                                  : std::nullopt) {
        out["source_amount"] = count(*hidden);
      }
    }
  }
};

}  // namespace

void add_own_change_collection(collection_list& all) {
  all.push_back(std::make_unique<own_change_collection>());
}

}  // namespace chepiao
