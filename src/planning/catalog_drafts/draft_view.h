#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "planning/catalog_drafts/base_catalog.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/base/instant.h"

namespace chepiao {

struct catalog_preset;

// A catalog as it is with a draft's edits, entity by entity and without building it. For one
// thread. The edits must outlive it.
class draft_view {
 public:
  using entity_name = std::pair<std::string, entity_key>;

  draft_view(catalog_bundle base, draft_edits const& edits, instant now);
  draft_view(catalog_bundle base, draft_edits const& edits, service_day today);

  base_catalog const& base() const { return base_; }
  draft_edits const& edits() const { return edits_; }
  service_day today() const { return today_; }

  // The key that a path segment means; a full-width code is its ASCII form.
  draft_result<entity_key> key_of(collection const&, std::string_view segment) const;
  entity_value find(collection const&, entity_key const&) const;
  entity_value find(std::string_view collection_name, entity_key const&) const;
  // Sorted, except that those with `search` as a whole word come first.
  std::vector<entity_key> keys(collection const&, std::string_view search) const;
  // The value with its key's fields, `key`, `etag`, `edit` and the `station_names` of its codes.
  draft_result<boost::json::object> show(collection const&, entity_key const&) const;
  // "added", "changed" or "removed"; empty if the draft has not edited it.
  std::string_view change_of(collection const&, entity_key const&) const;
  // An edit as `collection`, `key`, `edit`, `conflict`, `before`, `after` and `station_names`.
  boost::json::object show_edit(draft_edits::value_type const&) const;

  // Those of the stations that an entity refers to, by code.
  void add_station_names(collection const&, boost::json::value, boost::json::object& names) const;

  // The edit that gives the entity this value, or deletes it. Nothing when the base is like that.
  draft_result<std::optional<draft_edit>> edit(collection const&,
                                               entity_key const&,
                                               entity_value body) const;
  // The same without check_unused, which reads the whole catalog and so is called once for a batch.
  draft_result<std::optional<draft_edit>> batch_edit(collection const&,
                                                     entity_key const&,
                                                     entity_value) const;
  // Refusal: entity_in_use if something refers to one of these.
  draft_result<void> check_unused(std::set<entity_name> const&) const;

  // The base with the edits, which are checked again because the base may be a later one.
  draft_result<catalog_bundle> build() const;

 private:
  draft_edit const* edit_of(collection const&, entity_key const&) const;
  bool is_void(collection const&, entity_key const&) const;
  bool is_conflict(collection const&, entity_key const&, draft_edit const&) const;
  draft_result<boost::json::object> checked(collection const&,
                                            entity_key const&,
                                            boost::json::object) const;
  draft_result<void> check_references(collection const&,
                                      entity_key const&,
                                      boost::json::object&) const;
  draft_result<void> check_edits() const;
  void record_source_values(catalog_editor&) const;

  catalog_preset const* preset_;  // that the base was given; else null
  base_catalog base_;
  draft_edits const& edits_;
  service_day today_;
};

// The ETag of an entity, with its quotes; empty for none.
std::string entity_tag(entity_value const&);

}  // namespace chepiao
