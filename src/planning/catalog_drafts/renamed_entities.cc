#include "planning/catalog_drafts/renamed_entities.h"

#include <algorithm>
#include <set>

#include "planning/catalog_drafts/entity_json.h"

namespace chepiao {

renamed_entities::renamed_entities(catalog_bundle const& before, catalog_bundle const& after) {
  auto const& stations = before.schedule->stations;
  for (auto i = std::size_t{0}; i < stations.size(); ++i) {
    if (auto const& code = after.schedule->stations[i].code; code != stations[i].code) {
      names_[{"stations", stations[i].code}] = code;
    }
  }
  auto const members = [](fare_area const& area) {
    return std::set<station_id>{area.stations.begin(), area.stations.end()};
  };
  auto areas = std::multimap<std::set<station_id>, std::string>{};
  for (auto const& area : after.prices->areas.areas) {
    areas.emplace(members(area), area.name);
  }
  for (auto const& area : before.prices->areas.areas) {
    auto const [first, end] = areas.equal_range(members(area));
    auto const has_name = [&](auto const& each) { return each.second == area.name; };
    if (first != end && !area.stations.empty() && std::none_of(first, end, has_name)) {
      names_[{"areas", area.name}] = first->second;
    }
  }
}

std::string renamed_entities::name_after(std::string_view collection,
                                         std::string const& name) const {
  auto const found = names_.find({collection, name});
  return found == names_.end() ? name : found->second;
}

entity_key renamed_entities::operator()(collection const& of, entity_key key) const {
  for (auto i = std::size_t{0}; i < key.size(); ++i) {
    auto const reference =
        std::ranges::find(of.is.references, of.is.key_fields[i], &collection::reference::path);
    key[i] =
        name_after(reference != of.is.references.end() ? reference->target : of.is.name, key[i]);
  }
  return key;
}

entity_value renamed_entities::operator()(collection const& of, entity_value value) const {
  if (!value || names_.empty()) {
    return value;
  }
  auto whole = boost::json::value(*std::move(value));
  for (auto const& reference : of.is.references) {
    visit_references(whole, reference.path, {}, [&](boost::json::string& name, std::string const&) {
      name = name_after(reference.target, std::string{name});
    });
  }
  return std::move(whole.as_object());
}

}  // namespace chepiao
