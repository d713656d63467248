#pragma once

#include "catalog/fare/tariff.h"
#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "sales/command/sale_limits.h"
#include "sales/quota/quota_policies.h"
#include "server/common/live_counts.h"
#include "server/common/search_answers.h"
#include "server/common/seat_source.h"
#include "server/common/wire_names.h"
#include "server/middleware/route.h"

// Routes for finding journeys, departures and free seats.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

struct find_journeys {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  seat_source sales;
  clock const& time;
  search_answers& answers;
  quota_policies const* quotas;
  outcome operator()(http::request const&) const;
};

// With changes, or filtered or in another order: longer to find, so not on the caller's thread.
// Told anew each time: what is not shown because it is sold out may be free again with the next
// order.
struct plan_journeys {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  seat_source sales;
  clock const& time;
  planner const& plan;
  worker_pool& planners;
  quota_policies const* quotas;
  void operator()(http::request const&, reply_to) const;
};

struct search_journeys {
  find_journeys plain;
  plan_journeys with_wishes;
  void operator()(http::request, reply_to) const;
};

struct get_departure {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  seat_source sales;
  clock const& time;
  outcome operator()(http::request const&) const;
};

struct get_seats {
  timetable const& schedule;
  wire_names const& names;
  seat_source sales;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct watch_availability {
  timetable const& schedule;
  sale_limits const& limits;
  wire_names const& names;
  seat_source sales;
  live_counts& live;
  quota_policies const* quotas;
  clock const& time;
  void operator()(http::request, reply_to) const;
};

struct search_dependencies {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  quota_policies const* quotas;
  wire_names const& names;
  planner const& plan;
  seat_source sales;
  search_answers& searches;
  live_counts& live;
  worker_pool& readers;
  worker_pool& planners;
  clock& time;
};
route_table search_routes(search_dependencies const&);

}  // namespace chepiao::api::v1
