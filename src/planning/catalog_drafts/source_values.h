#pragma once

// What the source has for each entity that the operator has changed: catalog_bundle::source_values.
// The operator's own value is the one in the catalog. Services have their record in the timetable.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "planning/catalog_drafts/entity_key.h"
#include "platform/base/service_day.h"

namespace chepiao {

struct source_value {
  std::string json;                          // empty: the source lacks the entity
  std::optional<service_day> conflict_on{};  // when the source changed what the operator had
  // For each scheduled change of this price, by its first day: the operator's value without it, or
  // nothing if that is the source's.
  std::map<service_day, std::optional<std::string>> replaced{};
};

// By collection and key.
using source_values = std::map<std::pair<std::string, entity_key>, source_value>;

source_values parse_source_values(std::string_view);
std::string source_values_text(source_values const&);

// The native file that has the entities of a collection. Empty for one whose changes are not
// recorded here.
std::string_view source_file_of(std::string_view collection);

// Whether its entities are rows of the price tables, which have dates.
bool is_price_table(std::string_view collection);

}  // namespace chepiao
