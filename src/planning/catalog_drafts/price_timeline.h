#pragma once

// A catalog's prices as a list of periods. Each has its own tables, and its own record of where
// they differ from the source's. So imports and drafts treat each period like a catalog without
// dates.

#include <cstddef>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

class price_timeline {
 public:
  explicit price_timeline(catalog_bundle const&);

  // Makes a period begin on that day, and returns its index.
  std::size_t split(service_day first_day);
  // Gives a period the prices and records of a catalog without dates.
  void set(std::size_t index, catalog_bundle const&);
  // A change that has begun can no longer be cancelled.
  void forget_replaced_prices(service_day today);
  // The catalog with the prices and records of one period, and no dates.
  catalog_bundle catalog_in(std::size_t index, catalog_bundle) const;
  // The catalog with these periods. Equal neighbours become one, and those that ended before `from`
  // are left out.
  catalog_bundle stored_in(catalog_bundle, service_day from) const;

  std::size_t latest() const { return periods.size() - 1; }

  std::vector<fare_period> periods;  // the latest has no end
};

}  // namespace chepiao
