#pragma once

#include <functional>
#include <string>

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"

namespace chepiao::api::admin {

// Whether the answer stands in the logbook: that to an order has people's names in it.
enum class kept_answer : std::uint8_t { whole, status };

// How the thing is that a request is about, without people's names; empty: it is not there. May
// wait for the pipeline and read databases.
using look = std::function<std::string(http::request const&)>;

// What a recorded route works with.
struct recorder {
  identity const& people;
  logbook& book;
  clock const& time;
  worker_pool& scribe;  // nobody else's: no other thread waits for the logbook's disk

  // The same route. That staff asks something of it stands in the logbook, durably, before it is
  // done (else it is refused: overloaded), with how it was then, and what came of it in a second
  // entry. Bodies that were not understood are not kept. Where the answer is not kept either, it is
  // looked at again.
  http::route recorded(http::route, kept_answer, look = {}) const;
};

}  // namespace chepiao::api::admin
