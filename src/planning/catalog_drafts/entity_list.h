#pragma once

#include <cstddef>
#include <string>

#include <boost/json/object.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"

// Pages of a draft's entities and edits, as `items`, `total` and `next_cursor`.

namespace chepiao {

// A field is named by a path that passes through lists: "stops.station".
struct entity_page {
  std::string search{};
  std::string where{};  // "field:value"
  std::string sort{};   // "field" or "-field"; empty: by key
  bool only_edited = false;
  std::size_t offset = 0;
  std::size_t limit = 50;
};

// Refusal: invalid_field for a field that the collection does not have.
draft_result<boost::json::object> list_entities(draft_view const&,
                                                collection const&,
                                                entity_page const&);
// Uses only the page's search, offset and limit.
boost::json::object list_edits(draft_view const&, entity_page const&);

}  // namespace chepiao
