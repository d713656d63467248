#pragma once

#include <memory>
#include <string>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/fare/products.h"
#include "catalog/fare/tax_rules.h"
#include "catalog/routing/change_rules.h"
#include "platform/base/ids.h"
#include "sales/command/sale_limits.h"
#include "sales/event/catalog_version.h"
#include "sales/quota/quota_policies.h"

namespace chepiao {

// A catalog version made ready for selling. Immutable. Code that outlives a request takes one
// pointer for each piece of work, and uses it throughout.
struct catalog_snapshot {
  catalog_version version{};
  digest256 digest{};  // of the stored version
  // What is in effect: the stored version, with the server's flags and files laid over it.
  catalog_bundle content;
  sale_limits limits{};
  change_rules changes{};
  std::shared_ptr<quota_policies const> quotas{};  // null: first come, first served
  product_book products{};                         // bound
  tax_rules taxes{};
  std::string country{};  // the operator's, ISO 3166-1

  timetable const& schedule() const { return *content.schedule; }
  tariff const& prices() const { return *content.prices; }
};

using shared_catalog = std::shared_ptr<catalog_snapshot const>;

}  // namespace chepiao
