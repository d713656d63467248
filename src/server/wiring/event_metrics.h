#pragma once

#include "server/telemetry/metric_list.h"
#include "server/wiring/events_module.h"

namespace chepiao::app {

// The metrics of each event destination; none without one. The module outlives the result.
telemetry::metric_source event_metrics(events_module const&);

}  // namespace chepiao::app
