#pragma once

#include <vector>

#include "platform/http_server/server.h"

namespace chepiao::api {

// The leader's middleware for a pause (lease_deadline.h). While it lasts, new requests get 503
// no_leader, requests under way get 503 outcome_unknown, and /readyz and /leaderz fail. Only
// /healthz and /metrics pass. Agencies and terminals get 503 for a storage failure too. A thread
// runs for as long as the routes exist.
std::vector<http::route> with_lease_gate(std::vector<http::route>);

}  // namespace chepiao::api
