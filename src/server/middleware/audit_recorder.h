#pragma once

#include <functional>

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/http_server/server.h"
#include "platform/runtime/peer_limit.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// The bound on audit entries for forbidden requests, which any account can make.
struct denial_limit {
  peer_limit entries{{.burst = 30, .interval = std::chrono::minutes{1}}};
  // Entries that say that others were left out.
  peer_limit omissions{{.burst = 1, .interval = std::chrono::hours{1}}};
};

// Middleware that writes staff requests to the audit log. The first entry, with a snapshot, is
// durable before the handler runs; if it cannot be written the request is refused.
// The second entry holds the outcome. Bodies that were not understood are not stored.
struct audit_recorder {
  identity const& accounts;
  logbook& log;
  clock const& time;
  worker_pool& writer;  // waits for the audit log's disk

  // Returns `next` itself if the mode leaves nothing to record here.
  http::handler wrap(audit_mode, audit_rule const&, http::handler next) const;

  // Writes one entry, without the body, for an authenticated request that was forbidden. Calls
  // `then` afterwards, whether or not it was written.
  void record_denial(denial_limit&, http::request const&, std::function<void()> const& then) const;
};

}  // namespace chepiao::api
