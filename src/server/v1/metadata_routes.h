#pragma once

#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/clock.h"
#include "retail/payment/payment_counter.h"
#include "sales/command/sale_limits.h"
#include "server/common/public_facts.h"
#include "server/common/wire_names.h"
#include "server/middleware/route.h"

// Routes for the public settings and the stations. They cost no more than a refusal, so they are
// never shed.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

struct get_settings {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  public_facts const& facts;
  payment_counter const& counter;
  wire_names const& names;
  clock const& time;
  outcome operator()(http::request const&) const;
};

struct find_stations_endpoint {
  timetable const& schedule;
  outcome operator()(http::request const&) const;
};

struct metadata_dependencies {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  public_facts const& facts;
  wire_names const& names;
  payment_counter const& payments;
  clock& time;
};
route_table metadata_routes(metadata_dependencies const&);

}  // namespace chepiao::api::v1
