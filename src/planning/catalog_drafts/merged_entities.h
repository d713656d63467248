#pragma once

// The three-way merge of an import for everything but services, for one period of prices.

#include <map>
#include <optional>
#include <set>
#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/feed/import_report.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/source_values.h"

namespace chepiao {

struct entity_merge {
  catalog_bundle in_force;
  source_values records;  // of the changes to keep
  // The files that are the source's own. In others the import may merely have kept the operator's
  // values.
  std::set<std::string, std::less<>> supplied;
  service_day today;
  // Among the records, those for which the import counts as unchanged, with the value to keep.
  std::map<source_values::key_type, entity_value> held{};
  std::optional<service_day> last_day{};  // of a period before the latest prices
};

// Makes the operator's changes again in an imported catalog. Throws unusable_feed: edit_conflict.
catalog_bundle merged_entities(catalog_bundle imported, entity_merge const&, import_report&);

}  // namespace chepiao
