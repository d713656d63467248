#include "server/console/maintenance/clock.h"

namespace chepiao::api::console {

contract::ClockState clock_state_json(request_context const& c) {
  return {.status = name_of(status_of(c.time)),
          .system_time = c.local(system_time_of(c.time)),
          .server_time = c.local(c.time.now())};
}

void add_clock_endpoints(endpoint_table& table, guarded_clock& time) {
  table.add<op::confirmClock>([&time](request_context const& c) -> result<contract::ClockState> {
    time.confirm();
    return clock_state_json(c);
  });
}

}  // namespace chepiao::api::console
