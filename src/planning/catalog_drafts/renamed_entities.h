#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/collection.h"

namespace chepiao {

// The stations and fare areas that an import has given other codes or names. An area is recognised
// by its stations.
class renamed_entities {
 public:
  renamed_entities(catalog_bundle const& before, catalog_bundle const& after);

  entity_key operator()(collection const&, entity_key) const;
  entity_value operator()(collection const&, entity_value) const;

 private:
  std::string name_after(std::string_view collection, std::string const& name) const;

  std::map<std::pair<std::string_view, std::string>, std::string> names_;  // by collection and name
};

}  // namespace chepiao
