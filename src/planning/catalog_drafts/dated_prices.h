#pragma once

// Edits of prices that have dates (catalog/fare/fare_periods.h).

#include <memory>
#include <span>

#include "planning/catalog_drafts/base_catalog.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft.h"

namespace chepiao {

struct price_change {
  collection const* of = nullptr;
  entity_key key;
  entity_value value;  // none: it is deleted
};

// The catalog with other price tables.
base_catalog with_price_tables(catalog_bundle, std::shared_ptr<tariff const> tables);

// Its price tables with these changes. One that names an area which they lack is left out.
std::shared_ptr<tariff const> changed_tables(base_catalog const&, std::span<price_change const>);

// Makes a draft's edits of prices in the earlier periods too, where those had the same price. A
// draft that schedules a change of prices leaves them alone.
void edit_earlier_prices(catalog_bundle& edited,
                         base_catalog const& base,
                         draft_edits const&,
                         service_day today);

}  // namespace chepiao
