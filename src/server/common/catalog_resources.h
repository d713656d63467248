#pragma once

#include "catalog/routing/planner.h"
#include "platform/base/rng.h"
#include "retail/documents/invoice_terms.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/rules.h"
#include "sales/read_model/live_feed.h"
#include "server/common/live_counts.h"
#include "server/common/public_facts.h"
#include "server/common/search_answers.h"
#include "server/common/wire_names.h"

namespace chepiao::api::v1 {
class cached_journeys;
class cached_lowest_fare;
}  // namespace chepiao::api::v1

namespace chepiao::app {

// A catalog version and what HTTP handlers derive from it. Building it is slow.
struct catalog_resources {
  // Throws std::runtime_error if the version's invoice terms are invalid.
  catalog_resources(shared_catalog, api::public_facts, live_feed&, rng&);

  shared_catalog const catalog;
  selling_rules const rules;
  api::public_facts const facts;  // with this version's operator name
  invoice_terms const invoicing;
  api::wire_names const names;
  planner const plan;
  api::search_answers searches;  // of the 12306 interface
  api::shared_cache<api::v1::cached_journeys> journeys;
  api::shared_cache<api::v1::cached_lowest_fare> lowest_fares;
  api::live_counts live;  // last, because its thread renders from the members above
};

}  // namespace chepiao::app
