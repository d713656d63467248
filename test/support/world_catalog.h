#pragma once

#include <memory>
#include <utility>

#include "sales/live_catalog/catalog_snapshot.h"
#include "test/support/small_world.h"

namespace chepiao::test {

// A catalog version with a copy of the world as it is now.
inline catalog_snapshot snapshot_of(small_world const& world) {
  auto rules = world.after_sale.value_or(rulebook::built_in());
  rules.bind(world.schedule);
  return {.content = {.schedule = std::make_shared<timetable const>(world.schedule),
                      .prices = std::make_shared<tariff const>(world.prices),
                      .rules = std::make_shared<rulebook const>(std::move(rules))},
          .limits = world.limits,
          .products = world.products};
}

inline shared_catalog catalog_of(small_world const& world,
                                 std::shared_ptr<quota_policies const> quotas = nullptr) {
  auto made = snapshot_of(world);
  made.quotas = std::move(quotas);
  return std::make_shared<catalog_snapshot const>(std::move(made));
}

}  // namespace chepiao::test
