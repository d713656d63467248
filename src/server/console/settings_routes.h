#pragma once

#include "server/middleware/route.h"

namespace chepiao {
class back_office_db;
class clock;
class draft_service;
class identity;
class live_catalog;
}  // namespace chepiao

namespace chepiao::api::admin {

struct settings_dependencies {
  draft_service& drafts;
  live_catalog const& live;
  back_office_db& records;
  identity const& accounts;
  clock const& time;
};

// The operator's settings and their history.
route_table settings_routes(settings_dependencies const&);

}  // namespace chepiao::api::admin
