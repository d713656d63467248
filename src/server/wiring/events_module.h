#pragma once

#include <memory>
#include <vector>

#include "platform/http_client/caller.h"
#include "sales/pipeline/pipeline.h"
#include "server/event_relay/relay.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The delivery of events to Kafka and to webhooks. Threads: "event-relay" for each destination,
// and librdkafka's.
class events_module final : public server_module {
 public:
  // Throws std::invalid_argument for unusable settings.
  events_module(module_environment const&, pipeline&, outbound::caller&);
  void start() override;
  void stop() override;

  std::vector<std::unique_ptr<event_stream::relay>> const& relays() const { return relays_; }
  std::vector<event_stream::relay_metrics> metrics() const;

 private:
  event_stream::cursor_store cursors_;
  std::vector<std::unique_ptr<event_stream::relay>> relays_;
};

}  // namespace chepiao::app
