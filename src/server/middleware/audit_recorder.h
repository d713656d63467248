#pragma once

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// Middleware that writes staff requests to the audit log. The first entry, with a snapshot, is
// durable before the handler runs; if it cannot be written the request is refused as overloaded.
// The second entry holds the outcome. Bodies that were not understood are not stored.
struct audit_recorder {
  identity const& accounts;
  logbook& log;
  clock const& time;
  worker_pool& writer;  // not shared, so that nothing else waits for the audit log's disk

  // Returns `next` itself if the rule leaves nothing to record here.
  http::handler wrap(audit_rule const&, http::handler next) const;
};

}  // namespace chepiao::api
