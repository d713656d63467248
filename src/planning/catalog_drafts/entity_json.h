#pragma once

#include <functional>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft.h"

// The JSON forms of a draft's entities. An empty text stands for no entity.

namespace chepiao {

std::string tag_of_json(std::string_view text);
std::string json_text_of(entity_value const&);
entity_value value_of_edit(draft_edit const&);
boost::json::object with_key(collection const&, entity_key const&, boost::json::object const&);
boost::json::object entity_name_json(std::string_view collection_name, entity_key const&);
std::string entity_words(boost::json::object const&);  // what a search finds it by

using reference_visitor = std::function<void(boost::json::string&, std::string const& field)>;

// Visits each text at a reference's path. `field` is where the value stands, for error messages.
void visit_references(boost::json::value&,
                      std::string_view path,
                      std::string const& field,
                      reference_visitor const&);

}  // namespace chepiao
