#pragma once

#include <cstdint>
#include <functional>

#include "identity/abuse/rate_limits.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "server/cluster/position_waiter.h"
#include "server/middleware/load_shedder.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// How current a follower's copy of the sales is.
struct replica_status {
  bool is_ready = false;
  std::uint64_t applied_seq = 0;
  milliseconds age{0};  // since it last saw the journal's end
};

// The middleware of the public routes that a follower answers itself:
//
//   load shedding -> limit by address -> wait for the journal position -> handler, or forwarding
class local_reads {
 public:
  struct dependencies {
    std::function<replica_status()> status;
    position_waiter& waiter;
    std::function<void()> poll_journal;  // at once, because a request waits
    std::function<bool()> has_leader;
    http::handler forward;
    clock const& time;
  };
  local_reads(dependencies, rate_rules const&, rng&);

  // The row must be public. This object outlives the route.
  http::route build(route_row);
  load_shedder const& shedder() const { return shedder_; }

 private:
  http::handler limited(errand, http::handler next);
  http::handler when_current(http::handler);
  void answer(http::handler const&, replica_status const&, http::request, reply_to) const;

  dependencies const deps_;
  load_shedder shedder_;
  rate_limits limits_;
};

}  // namespace chepiao::api
