#pragma once

#include <cstdint>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao::test {

// Expects the same stations, trains, days, seats and transfers, whatever their ids, and the same
// price for every pair of stops, class, berth and type of passenger on each of `days` days from
// `first`. Returns how many prices there were.
std::uint64_t expect_same_bundle(catalog_bundle const&,
                                 catalog_bundle const&,
                                 service_day first,
                                 int days);

}  // namespace chepiao::test
