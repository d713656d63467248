#include "server/common/catalog_resources.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "catalog/timetable/place_index.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/runtime/memory_capacity.h"

namespace chepiao::app {
namespace {

api::public_facts with_operator(api::public_facts facts, timetable const& schedule) {
  facts.operator_name = schedule.name;
  return facts;
}

// The busy routes of a national timetable need several times what a small machine can spare.
std::size_t search_cache_bytes() {
  return std::min(memory_capacity() / 32, std::size_t{512} << 20U);
}

}  // namespace

catalog_resources::catalog_resources(shared_catalog version,
                                     api::public_facts server_facts,
                                     live_feed& feed,
                                     rng& random)
    : catalog{std::move(version)},
      rules{rules_of(*catalog)},
      facts{with_operator(std::move(server_facts), catalog->schedule())},
      invoicing{invoice_terms_of(catalog->content)},
      names{catalog->schedule()},
      plan{catalog->schedule(), catalog->changes},
      searches{random},
      journeys{search_cache_bytes()},
      lowest_fares{search_cache_bytes()},
      live{feed} {
  place_index_of(catalog->schedule());  // else the first search would build it on an HTTP thread
}

}  // namespace chepiao::app
