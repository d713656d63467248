#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/entity_key.h"

namespace chepiao {

class base_catalog;
class catalog_editor;
class draft_view;
class field_reader;
struct source_service;
struct timetable;

using entity_value = std::optional<boost::json::object>;

// One kind of entity that a draft can edit: how it is read from a catalog, checked and written to
// one. Values here lack the key's fields. `read` and `check` give equal entities the same JSON,
// since ETags and conflicts compare it.
class collection {
 public:
  // A field that names an entity of another collection. The path passes through lists.
  struct reference {
    std::string_view target;  // "stations"
    std::string_view path;    // "stops.station"
  };
  struct shape {
    std::string_view name;                       // in the API's paths
    std::vector<std::string_view> key_fields{};  // none: a single document
    std::size_t optional_keys = 0;               // so many at the end may be empty
    std::vector<reference> references{};
  };
  // `words`: what a search finds it by, besides its key.
  using visitor = std::function<void(entity_key, std::string_view words)>;

  using displaced_entity = std::pair<entity_key, boost::json::object>;

  explicit collection(shape s) : is{std::move(s)} {}
  collection(collection const&) = delete;
  collection& operator=(collection const&) = delete;
  virtual ~collection() = default;

  bool is_document() const { return is.key_fields.empty(); }

  // May visit a key twice.
  virtual void each(base_catalog const&, visitor const& visit) const { visit({}, {}); }
  virtual entity_value read(base_catalog const&, entity_key const&) const = 0;
  // The body in normal form. The view checks the references afterwards.
  virtual draft_result<boost::json::object> check(draft_view const&,
                                                  entity_key const&,
                                                  field_reader const& body) const = 0;
  // Refuses if something other than a reference prevents it.
  virtual draft_result<void> check_removal(draft_view const&, entity_key const&) const {
    return {};
  }
  // Another entity that must change now that this one has been written, with its new body.
  virtual std::optional<displaced_entity> displaced(draft_view const&, entity_key const&) const {
    return {};
  }
  virtual draft_result<void> put(catalog_editor&,
                                 entity_key const&,
                                 boost::json::object const&) const = 0;
  virtual void remove(catalog_editor&, entity_key const&) const {}

  // The usual form of a key that has several.
  virtual entity_key usual_key(draft_view const&, entity_key key) const { return key; }
  // Adds fields that are shown, but not edited. They are listed in draft_view.cc.
  virtual void describe(draft_view const&, entity_key const&, boost::json::object&) const {}

  // For entities that are exceptions to a rule: the value without an exception, or nothing where
  // the rule does not apply; and the exception that a deletion stands for.
  virtual entity_value implied(draft_view const&, entity_key const&) const { return {}; }
  virtual entity_value deleted() const { return {}; }

  shape const is;
};

using collection_list = std::vector<std::unique_ptr<collection const>>;

// Each refers only to those before it.
collection_list const& all_collections();
// Refusal: not_found.
draft_result<collection const*> find_collection(std::string_view name);
collection const& collection_named(std::string_view);  // which must exist

void add_network_collections(collection_list&);
void add_line_collections(collection_list&);
void add_formation_collections(collection_list&);
void add_service_collections(collection_list&);
void add_fare_collections(collection_list&);
void add_product_collections(collection_list&);
void add_rule_collections(collection_list&);
void add_fare_period_collection(collection_list&);
void add_own_change_collection(collection_list&);

// As the collection of services would read it.
boost::json::object source_service_json(timetable const&, source_service const&);

}  // namespace chepiao
