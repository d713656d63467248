#pragma once

#include <filesystem>

#include "server/middleware/route.h"

// Staff routes that show departures, open or past: the board, the seat chart and the manifest.

namespace chepiao {
class clock;
class identity;
class logbook;
class quota_policies;
class reporting_store;
struct timetable;
}  // namespace chepiao

namespace chepiao::api::v1 {
struct past_orders;
}

namespace chepiao::api::admin {

struct board_dependencies {
  timetable const& schedule;
  quota_policies const* quotas;  // may be null
  identity const& accounts;
  logbook& audit_log;
  reporting_store& reporting;
  worker_pool& lookups;
  worker_pool& printers;
  clock const& time;
  std::filesystem::path scratch_folder;  // spreadsheets are written there and removed at once
};
route_table board_routes(board_dependencies const&, v1::past_orders const&);

}  // namespace chepiao::api::admin
