#pragma once

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"

// The public routes of the first run, which create the first administrator with a one-time token.

namespace chepiao::api::admin {

struct setup_dependencies {
  identity& accounts;
  logbook& audit_log;
  worker_pool& audit_writer;
  clock const& time;
};

route_table setup_routes(setup_dependencies const&);

}  // namespace chepiao::api::admin
