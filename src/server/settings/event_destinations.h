#pragma once

#include <vector>

#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "server/event_relay/relay.h"
#include "server/settings/event_settings.h"

namespace chepiao::app {

// The Kafka cluster and the webhook endpoints that the settings name. Throws std::invalid_argument
// for unusable settings.
std::vector<event_stream::destination> event_destinations(event_settings const&,
                                                          outbound::caller&,
                                                          clock const&);

// Throws likewise. For a cluster's node, which would otherwise find out only when it takes over.
void validate_event_settings(event_settings const&);

}  // namespace chepiao::app
