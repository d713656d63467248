#pragma once

#include "contract/maintenance.h"
#include "platform/base/guarded_clock.h"
#include "server/endpoint/endpoint_table.h"

// The state of the server's clock, and its confirmation.

namespace chepiao::api::console {

contract::ClockState clock_state_json(request_context const&);

void add_clock_endpoints(endpoint_table&, guarded_clock&);

}  // namespace chepiao::api::console
