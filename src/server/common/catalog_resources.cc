#include "server/common/catalog_resources.h"

#include <utility>

#include "catalog/timetable/place_index.h"
#include "planning/catalog_versions/snapshot_builder.h"

namespace chepiao::app {
namespace {

api::public_facts with_operator(api::public_facts facts, timetable const& schedule) {
  facts.operator_name = schedule.name;
  return facts;
}

}  // namespace

catalog_resources::catalog_resources(shared_catalog version,
                                     api::public_facts server_facts,
                                     live_feed& feed,
                                     rng& random)
    : catalog{std::move(version)},
      facts{with_operator(std::move(server_facts), catalog->schedule())},
      invoicing{invoice_terms_of(catalog->content)},
      names{catalog->schedule()},
      plan{catalog->schedule(), catalog->changes},
      searches{random},
      live{feed} {
  place_index_of(catalog->schedule());  // else the first search would build it on an HTTP thread
}

}  // namespace chepiao::app
