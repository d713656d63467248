#pragma once

#include "catalog/fare/products.h"
#include "catalog/fare/tariff.h"
#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/runtime/worker_pool.h"
#include "sales/command/sale_limits.h"
#include "sales/offer/rules.h"
#include "sales/pipeline/pipeline.h"
#include "sales/quota/quota_policies.h"
#include "server/common/search_answers.h"
#include "server/middleware/abuse_filter.h"

namespace chepiao::api::wire12306 {

// What the 12306 interface uses directly, besides the routes of /api/v1. All of it outlives the
// routes.
struct dependencies {
  timetable const& schedule;
  tariff const& prices;
  selling_rules const& rules;
  sale_limits const& limits;
  quota_policies const* quotas;  // null: no quotas
  planner const& plan;
  pipeline& sales;
  identity& accounts;
  abuse_filter& abuse;
  search_answers& searches;
  worker_pool& readers;
  clock& time;
  rng& random;
};

}  // namespace chepiao::api::wire12306
