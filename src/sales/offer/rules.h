#pragma once

#include "catalog/fare/rulebook.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/departure_stock.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/quota/quota_policies.h"

namespace chepiao {

// What decisions look up. The fold never sees it. All outlive their use by the engine.
struct selling_rules {
  timetable const& schedule;
  tariff const& prices;
  sale_limits limits;
  seat_policy policy = seat_policy::best_fit;
  // Bound to the schedule. Null: what is sold may be given back whole until it departs, and is not
  // changed.
  rulebook const* after_sale = nullptr;
  // Bound to the schedule. Null: whoever comes first has what is free.
  quota_policies const* quotas = nullptr;
  product_book const* products = &product_book::plain();  // never null
  tax_rules const* taxes = &tax_rules::none();            // never null
};

// The snapshot must outlive them.
inline selling_rules rules_of(catalog_snapshot const& catalog) {
  return {.schedule = catalog.schedule(),
          .prices = catalog.prices(),
          .limits = catalog.limits,
          .after_sale = catalog.content.rules.get(),
          .quotas = catalog.quotas.get(),
          .products = &catalog.products,
          .taxes = &catalog.taxes};
}

}  // namespace chepiao
