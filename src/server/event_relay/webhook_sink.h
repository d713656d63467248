#pragma once

#include <memory>

#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "server/event_relay/event_sink.h"
#include "server/event_relay/webhook_settings.h"

namespace chepiao::event_stream {

// Posts batches of events to an endpoint, signed as Standard Webhooks prescribes. The caller and
// the clock outlive it.
std::unique_ptr<event_sink> make_webhook_sink(webhook_endpoint, outbound::caller&, clock const&);

}  // namespace chepiao::event_stream
